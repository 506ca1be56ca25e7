# SPDX-License-Identifier: Apache-2.0
"""Garbage collection in the windows' thread, in short steps.

Python collects in whichever thread allocates, but a Qt object must not be destroyed in a
background thread. Automatic collection is therefore replaced with a timer.
"""

import gc

from PySide6.QtCore import QObject, QTimer

_INTERVAL_MS = 40
_YOUNG_OBJECTS = 10_000
_YOUNG_COLLECTIONS = 1_000
"""The number of short collections after which all objects are scanned."""


def start_collector(app: QObject) -> None:
    """Collect garbage only in the event loop of ``app``, for the rest of the process."""
    gc.disable()
    gc.freeze()  # The modules imported so far are never garbage, so do not scan them.
    timer = QTimer(app, interval=_INTERVAL_MS)
    timer.timeout.connect(_collect)
    timer.start()


def _collect() -> None:
    new_objects, _, collections = gc.get_count()
    if new_objects >= _YOUNG_OBJECTS:
        gc.collect(2 if collections >= _YOUNG_COLLECTIONS else 1)
