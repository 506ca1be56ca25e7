# SPDX-License-Identifier: Apache-2.0
"""Start practice in its own process, so that it shares no state with real work."""

import json
import os
import subprocess
from collections.abc import Mapping
from contextlib import suppress

from approver_gui.errors import RefusedError
from approver_gui.settings import Settings
from approver_gui.system import child_python
from approver_gui.text import say

_DISPLAY_VARIABLE = "APPROVER_PRACTICE_DISPLAY"
_DISPLAY_SETTINGS = ("language", "appearance", "text_size")


def display_settings(settings: Settings, environ: Mapping[str, str]) -> Settings:
    """Return default settings with only the user's language, theme and text size.

    The values of the window that started practice take priority over ``settings``.
    """
    with suppress(ValueError, TypeError):
        settings = settings.changed(**json.loads(environ.get(_DISPLAY_VARIABLE, "{}")))
    return Settings().changed(**{name: getattr(settings, name) for name in _DISPLAY_SETTINGS})


class PracticeProcess:
    """A running ``approver-gui --practice``. It inherits this process's network block."""

    def __init__(self, settings: Settings) -> None:
        display = json.dumps({name: getattr(settings, name) for name in _DISPLAY_SETTINGS})
        try:
            self._process = subprocess.Popen(  # noqa: S603  our own package
                [*child_python("approver_gui"), "--practice"],
                stdin=subprocess.DEVNULL,
                env={**os.environ, _DISPLAY_VARIABLE: display},
            )
        except OSError as error:
            raise start_failed(error.strerror or str(error)) from error

    def exit_code(self) -> int | None:
        """Return the exit code, or None while practice is running."""
        return self._process.poll()


def start_failed(cause: object) -> RefusedError:
    return RefusedError(
        say("Cannot run practice mode"),
        say("The practice process failed: {cause}").format(cause=cause),
        say("Run approver-gui --practice in a terminal to see the details."),
    )
