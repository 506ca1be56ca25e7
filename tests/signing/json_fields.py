# SPDX-License-Identifier: Apache-2.0
"""Replaces or removes one value in a JSON document, and names the resulting case."""

import json

MISSING = object()


def with_value(fields, path, value):
    """Return JSON fields in which the value at a path, such as ``tokens.0``, is replaced."""
    *parents, name = (int(part) if part.isdigit() else part for part in path.split("."))
    target = fields
    for parent in parents:
        target = target[parent]
    target[name] = value
    if value is MISSING:
        del target[name]
    return fields


def value_label(value):
    text = "missing" if value is MISSING else json.dumps(value)
    return text if len(text) < 30 else f"{text[:8]}... ({len(text)}, {text.count('=')})"
