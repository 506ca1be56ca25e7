# SPDX-License-Identifier: Apache-2.0
"""An automated ceremony in the real windows, loaded only by ``rehearse``."""
