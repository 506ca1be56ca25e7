# SPDX-License-Identifier: Apache-2.0
"""Tests that no coordinator page is clipped or scrolls sideways on a small screen."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QAbstractScrollArea, QWidget

from tests.journeys.test_small_screen import complaints
from tests.ui.coordinator.scenes import Scene, every_page, every_setup, every_transaction_page
from tests.ui.coordinator.setup.conftest import stage
from tests.ui.dressing import letters

__all__ = ["stage"]
DOUBLED, SMALLEST = (1366, 728, 2, "german"), (800, 560, 1, "")


def horizontal_overflows(name: str, window: QWidget) -> Iterator[str]:
    """Yield a description of each area that scrolls horizontally."""
    for area in window.findChildren(QAbstractScrollArea):
        if area.isVisible() and area.horizontalScrollBar().isVisible():
            what = f"{type(area).__name__} {area.accessibleName()}"
            yield f"{name}: {what} is wider by {area.horizontalScrollBar().maximum()}"


@pytest.fixture
def window_size(screen, qapp, request) -> Iterator[tuple[int, int]]:
    """Apply the language and font size of ``screen``, and yield its window size."""
    *size, scale, language = screen
    if language:
        request.getfixturevalue(language)
    with letters(qapp, scale):
        yield tuple(size)


def layout_problems(scenes: Iterator[Scene], size: tuple[int, int]) -> str:
    problems = []
    for name, window in scenes:
        problems += complaints(name, window)
        problems += horizontal_overflows(name, window)
        assert window.size().toTuple() == size, name
    return "\n".join(problems)


@pytest.mark.parametrize("screen", [DOUBLED, SMALLEST])
def test_every_page_fits_small_screen(coordinator_ui, window_size):
    assert layout_problems(every_page(coordinator_ui, window_size), window_size) == ""


@pytest.mark.parametrize("screen", [DOUBLED, SMALLEST])
def test_transaction_pages_fit_small_screen(coordinator_ui, window_size):
    scenes = every_transaction_page(coordinator_ui, window_size)
    assert layout_problems(scenes, window_size) == ""


@pytest.mark.parametrize("screen", [DOUBLED, SMALLEST])
def test_every_setup_stop_fits_small_screen(stage, window_size):
    assert layout_problems(every_setup(stage, window_size), window_size) == ""


def test_two_windows_fit_side_by_side_on_laptop(opened):
    assert opened.window.minimumSizeHint().width() <= 1366 / 2
