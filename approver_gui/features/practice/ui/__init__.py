# SPDX-License-Identifier: Apache-2.0
"""The practice lesson, which runs the real windows on a temporary folder."""
