# SPDX-License-Identifier: Apache-2.0
"""Reduces a screenshot to a small palette, so that its PNG file is small enough to ship."""

from collections import Counter

from PySide6.QtGui import QImage

COLOURS = 48


def with_small_palette(image: QImage) -> QImage:
    """Return the image with at most COLOURS colours and no dithering.

    The palette starts with the most frequent colour. Each further colour is the one whose
    pixels have the largest total error, so backgrounds, text and icons keep their colours.
    """
    image = image.convertToFormat(QImage.Format.Format_RGB32)
    counts = Counter(memoryview(bytes(image.constBits())).cast("I"))
    palette = [counts.most_common(1)[0][0]]
    errors = {colour: count * _distance(colour, palette[0]) for colour, count in counts.items()}
    while len(palette) < min(COLOURS, len(counts)):
        palette.append(max(errors, key=errors.__getitem__))
        for colour, count in counts.items():
            errors[colour] = min(errors[colour], count * _distance(colour, palette[-1]))
    return image.convertToFormat(QImage.Format.Format_Indexed8, palette)


def _distance(first: int, second: int) -> int:
    """Return the squared distance between two RGB colours."""
    return sum(((first >> shift & 255) - (second >> shift & 255)) ** 2 for shift in (0, 8, 16))
