# SPDX-License-Identifier: Apache-2.0
"""A client of the private accessibility bus. Source: at-spi2-core's D-Bus interfaces."""

import re
from collections.abc import Iterator
from contextlib import ExitStack, suppress

from jeepney import DBusAddress, DBusErrorResponse, HeaderFields, Message, new_method_call
from jeepney.bus_messages import Monitoring
from jeepney.io.blocking import open_dbus_connection
from jeepney.wrappers import unwrap_msg

from tests.desktop.session import TIMEOUT_S, DesktopSession

Node = tuple[str, str]
"""An accessible object's bus name and path."""
# AtspiRole
CHECK_BOX = 7
LABEL = 29
PASSWORD = 40
BUTTON = 43
TEXT = 61
# AtspiStateType
_CHECKED = 4
_ENABLED = 8
_FOCUSABLE = 11
_FOCUSED = 12
_SHOWING = 25
_REGISTRY = "org.a11y.atspi.Registry"
_ROOT = (_REGISTRY, "/org/a11y/atspi/accessible/root")
_EVENT_REGISTRY = (_REGISTRY, "/org/a11y/atspi/registry")


class ScreenReader:
    """Finds and operates controls, and records every message on the accessibility bus."""

    def __init__(self, desktop: DesktopSession, stack: ExitStack, qtbot) -> None:
        self._desktop = desktop
        self._qtbot = qtbot
        self._messages: list[Message] = []
        with _connect(desktop.environment["DBUS_SESSION_BUS_ADDRESS"]) as session:
            launcher = DBusAddress("/org/a11y/bus", "org.a11y.Bus", "org.a11y.Bus")
            address = _send(session, new_method_call(launcher, "GetAddress"))
        self._bus = stack.enter_context(_connect(address))
        for events in ("object:", "window:", "focus:"):
            self.subscribe(events)
        self._monitor = stack.enter_context(_connect(address))

    def subscribe(self, events: str) -> None:
        self.call(_EVENT_REGISTRY, "Registry.RegisterEvent", "sass", events, [], "")

    def unsubscribe(self, events: str) -> None:
        self.call(_EVENT_REGISTRY, "Registry.DeregisterEvent", "s", events)

    def call(self, node: Node, method: str, signature: str | None = None, *arguments):
        interface, member = method.split(".")
        prefix = "org.freedesktop.DBus" if interface == "Properties" else "org.a11y.atspi"
        address = DBusAddress(node[1], node[0], f"{prefix}.{interface}")
        return _send(self._bus, new_method_call(address, member, signature, arguments))

    def name(self, node: Node) -> str:
        return self.call(node, "Properties.Get", "ss", "org.a11y.atspi.Accessible", "Name")[1]

    def _has_state(self, node: Node, state: int) -> bool:
        return bool(self.call(node, "Accessible.GetState")[0] >> state & 1)

    def _shown(self, parent: Node) -> Iterator[Node]:
        for child in self.call(parent, "Accessible.GetChildren"):
            if self._has_state(child, _SHOWING):
                yield child
                yield from self._shown(child)

    def _controls(self, role: int) -> Iterator[Node]:
        for application in self.call(_ROOT, "Accessible.GetChildren"):
            for node in self._shown(application):
                has_role = self.call(node, "Accessible.GetRole") == role
                if has_role and self._has_state(
                    node, _ENABLED if role == BUTTON else _FOCUSABLE
                ):
                    yield node

    def find(self, role: int, pattern: str = "") -> Node:
        """Wait for a visible control that takes the focus and whose name matches."""
        matches = []

        def search() -> None:
            names = {}
            with suppress(DBusErrorResponse):  # A widget was deleted during the search.
                names = {node: self.name(node) for node in self._controls(role)}
            matches.extend(node for node in names if re.search(pattern, names[node]))
            assert matches, f"{pattern} is not among {[*names.values()]}"

        self._qtbot.waitUntil(search)
        return matches[0]

    def is_checked(self, node: Node) -> bool:
        return self._has_state(node, _CHECKED)

    def read_everything(self) -> None:
        """Ask every visible control for its name, description and text."""
        for application in self.call(_ROOT, "Accessible.GetChildren"):
            for node in self._shown(application):
                self.name(node)
                self.call(
                    node, "Properties.Get", "ss", "org.a11y.atspi.Accessible", "Description"
                )
                if "org.a11y.atspi.Text" in self.call(node, "Accessible.GetInterfaces"):
                    self.call(node, "Text.GetText", "ii", 0, -1)

    def focus(self, node: Node) -> None:
        def take_focus() -> bool:
            self._desktop.activate_newest_window()
            self.call(node, "Component.GrabFocus")
            return self._has_state(node, _FOCUSED)

        self._qtbot.waitUntil(take_focus)

    def wait_until_left(self, node: Node) -> None:
        self._qtbot.waitUntil(lambda: not self._has_state(node, _FOCUSED))

    def press_button(self, pattern: str) -> None:
        self.focus(self.find(BUTTON, pattern))
        self._desktop.press("space")

    def start_recording(self) -> None:
        _send(self._monitor, Monitoring().BecomeMonitor([]))

    def recorded(self, member: str = "") -> list[tuple]:
        """Return the bodies of all recorded messages, or of one signal or method."""
        with suppress(TimeoutError):
            while True:
                self._messages.append(self._monitor.receive(timeout=0))
        return [
            message.body
            for message in self._messages
            if member in ("", message.header.fields.get(HeaderFields.member))
        ]


def _connect(address: str):
    return open_dbus_connection(address, auth_timeout=TIMEOUT_S)


def _send(connection, message: Message):
    """Call a method and return its first result, or None."""
    results = unwrap_msg(connection.send_and_get_reply(message, timeout=TIMEOUT_S))
    return results[0] if results else None
