# SPDX-License-Identifier: Apache-2.0
"""The help window and the About dialog.

``flows/manual.py`` does the search. Its synonyms and filler words are in ``resources/search/``.
"""
