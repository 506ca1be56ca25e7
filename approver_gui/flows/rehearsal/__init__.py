# SPDX-License-Identifier: Apache-2.0
"""The embedded cluster for a rehearsal. It is documented, so it is not in ``features``."""
