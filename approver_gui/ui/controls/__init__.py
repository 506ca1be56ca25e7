# SPDX-License-Identifier: Apache-2.0
"""The theme, layouts, widgets, dialogs and background worker that every window uses."""
