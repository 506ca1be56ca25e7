# SPDX-License-Identifier: Apache-2.0
"""Opens every page of the approver's or the coordinator's window and reports any error.

``installed_check.py`` runs this script against the installed package. The script prints the
name of each page that it opens. It exits with status 1 at the first exception, Qt warning,
error dialog or error banner.
"""

import argparse
import os
import sys
import traceback
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from PySide6.QtCore import (
    QAbstractEventDispatcher,
    QEventLoop,
    QMessageLogContext,
    QTimer,
    QtMsgType,
    qInstallMessageHandler,
)
from PySide6.QtWidgets import QApplication, QLabel, QMessageBox

from approver_gui import dependencies, launcher
from approver_gui.features.setup.planning.draft import ClusterLocation
from approver_gui.features.ui.coordinator_features import CoordinatorFeatures
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.settings import AppFolders
from approver_gui.ui.approver.window import ApproverController
from approver_gui.ui.controls.panels import MessageBar, MessagePanel, Panel
from approver_gui.ui.controls.worker import workers_of
from approver_gui.ui.coordinator.controller import SETUP, CoordinatorController
from approver_gui.ui.shell.window import BaseWindow, Tabs

TIMEOUT_MS = 120_000
# The offscreen platform plugin logs this for window manager features that it lacks.
_HARMLESS_WARNING = "This plugin does not support"
type _Pages = Iterator[tuple[str, Callable[[], object]]]


class PageError(Exception):
    """A page shows an error or does not finish loading."""


def main(arguments: Sequence[str]) -> int:
    """Start a window as the program does, open its pages, and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("window", choices=("approver", "coordinator"))
    parser.add_argument("--home", type=Path, help="folder with config, data and state")
    parser.add_argument("--token", type=Path, help="token file for the approver to open")
    parser.add_argument("--connect", help="cluster for the coordinator to connect to")
    parser.add_argument("--user", help="log in as this user; the password is read from stdin")
    parser.add_argument("--expect", metavar="TEXT", help="allow errors that contain this text")
    options = parser.parse_args(arguments)
    login = (options.user, input()) if options.user else None
    folders = AppFolders.from_environment(os.environ)
    if options.home:
        folders = AppFolders.under(options.home)
    logged_errors: list[str] = []
    qInstallMessageHandler(partial(_record_warning, logged_errors))
    sys.unraisablehook = lambda ignored: logged_errors.append(repr(ignored.exc_value))

    def schedule(window: BaseWindow) -> None:
        inspect = partial(_inspect, window, logged_errors, options.expect)
        pages = _pages(window, login, options.token)
        QTimer.singleShot(0, lambda: QApplication.exit(_check(window, pages, inspect)))

    app_dependencies = dependencies.real_dependencies()
    if options.window == "coordinator":
        return launcher.open_coordinator(
            options.connect, folders, app_dependencies, None, schedule
        )
    return launcher.open_approver([], folders, app_dependencies, None, schedule)


def _record_warning(
    warnings: list[str], level: QtMsgType, _context: QMessageLogContext, message: str
) -> None:
    is_warning = level not in (QtMsgType.QtDebugMsg, QtMsgType.QtInfoMsg)
    if is_warning and not message.startswith(_HARMLESS_WARNING):
        warnings.append(f"Qt warning: {message}")


def _check(window: BaseWindow, pages: _Pages, inspect: Callable[[], None]) -> int:
    """Open every page, close the window, and return the exit status."""
    name = "Start"
    try:
        inspect()
        for name, open_page in pages:
            open_page()
            inspect()
            print(name, flush=True)
    except PageError as error:
        print(f"{name}: {error}", file=sys.stderr)
        return 1
    except Exception:  # noqa: BLE001  # the program's own hook would wait in a dialog
        print(f"{name}: {traceback.format_exc()}", file=sys.stderr)
        return 1
    finally:
        if window.controller:
            window.controller.close()
    return 0


def _pages(window: BaseWindow, login: tuple[str, str] | None, token: Path | None) -> _Pages:
    """Yield the name of each page and a function that opens it.

    Pages are created on demand, so the caller must open each page before taking the next.
    """
    controller = window.controller
    if controller is None:
        raise PageError("The window has no controller.")
    if login and isinstance(controller, CoordinatorController):
        yield "Log in", partial(_log_in, controller, *login)
        if not isinstance(controller.context.state, LoggedIn):
            raise PageError("The user is not logged in.")
        forms = controller.operation.kind
        for index in range(forms.count()):
            yield f"Operation / {forms.itemText(index)}", partial(forms.setCurrentIndex, index)
        yield "Ceremonies", controller.show_ceremonies
    if token and isinstance(controller, ApproverController):
        yield "Review", partial(window.open_files, [token])
        if not controller.approve.review.isVisible():
            raise PageError("The token is not shown.")
        card = controller.approve.review.card
        yield "Review / checks", card.checks.click
        yield "Review / technical details", card.details.click
    for index in range(window.tabs.count()):
        title = window.tabs.tabText(index)
        yield title, partial(window.tabs.asked.emit, index)
        for tabs in filter(Tabs.isVisible, window.pages.findChildren(Tabs)):
            for inner in range(tabs.count()):
                yield f"{title} / {tabs.tabText(inner)}", partial(tabs.asked.emit, inner)
        if index == SETUP and isinstance(controller, CoordinatorController):
            (features,) = controller.findChildren(CoordinatorFeatures)
            setup = features.setup
            yield f"{title} / Progress", partial(setup.stack.setCurrentWidget, setup.progress)
            yield f"{title} / Plan", partial(setup.stack.setCurrentWidget, setup.plan)
            for where in ClusterLocation:
                draft = replace(setup.plan.draft, where=where)
                yield f"{title} / Plan / {where.name}", partial(setup.plan.show_draft, draft)
    yield "Guide", partial(controller.open_help, controller.guide)
    yield "Settings", controller.open_settings
    yield "About", controller.open_about


def _log_in(controller: CoordinatorController, username: str, password: str) -> None:
    form = controller.connecting.login
    entries = (form.user.itemText(index) for index in range(form.user.count()))
    usernames = [entry.replace(",", " ").split()[0] for entry in entries]
    if username not in usernames:
        raise PageError(f"The login form does not offer the user {username}.")
    form.user.setCurrentIndex(usernames.index(username))
    form.password.setText(password)
    controller.connecting.log_in.click()


def _inspect(window: BaseWindow, logged_errors: list[str], expected: str | None) -> None:
    """Wait for the current page to load, paint it, and raise PageError if it has errors."""
    _wait_until_idle(window)
    for widget in QApplication.topLevelWidgets():
        if widget.isVisible():
            widget.grab()
    errors = (*_visible_errors(), *logged_errors)
    if unexpected := [error for error in errors if not (expected and expected in error)]:
        raise PageError("\n".join(unexpected))


def _wait_until_idle(window: BaseWindow) -> None:
    """Run the event loop until no event is pending and no worker of the window is busy."""
    owners = (window, window.controller.context) if window.controller else (window,)
    loop = QEventLoop()

    def quit_if_idle() -> None:
        if not any(worker.is_busy for worker in workers_of(*owners)):
            loop.exit(0)

    timeout = QTimer(singleShot=True, interval=TIMEOUT_MS)
    timeout.timeout.connect(lambda: loop.exit(1))
    timeout.start()
    about_to_block = QAbstractEventDispatcher.instance().aboutToBlock
    about_to_block.connect(quit_if_idle)
    timed_out = loop.exec()
    about_to_block.disconnect(quit_if_idle)
    timeout.stop()
    if timed_out:
        raise PageError(f"The page is still loading after {TIMEOUT_MS // 1000} seconds.")


def _visible_errors() -> Iterator[str]:
    """Yield the text of every visible error dialog and error banner."""
    for widget in QApplication.allWidgets():
        if not widget.isVisible():
            continue
        if isinstance(widget, QMessageBox):
            parts = (widget.text(), widget.informativeText(), widget.detailedText())
            yield "Error dialog: " + "\n".join(filter(None, parts))
        elif isinstance(widget, MessageBar | MessagePanel) and _is_error(widget):
            labels = widget.findChildren(QLabel)
            yield "Error banner: " + " ".join(filter(None, map(QLabel.text, labels)))


def _is_error(panel: Panel) -> bool:
    return bool(panel.property("panel") == "stop")


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
