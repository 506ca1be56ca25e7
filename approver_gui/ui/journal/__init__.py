# SPDX-License-Identifier: Apache-2.0
"""The Journal page, which both main windows show."""
