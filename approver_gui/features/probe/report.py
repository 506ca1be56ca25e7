# SPDX-License-Identifier: Apache-2.0
"""The probe's result file, with numbered placeholders for anything that identifies a site."""

import json
import platform
import re
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from approver_gui import __version__
from approver_gui.features.probe.steps import Probe
from approver_gui.flows.cluster.cluster_connection import DirectConnection, Embedded, OverSsh
from approver_gui.hsm.answers import HsmInfo
from approver_gui.hsm.transcript import Transcript
from approver_gui.signing.token_file import base64_bytes

_FORMAT = "approver-gui/hsm-probe/1"
_PATH_END = r"[^\s'\"]*"
_PATTERNS = {
    "serial": r'(?<="serial-number": ")[^"]+',
    "path": rf"(?<=')/[^'\n]+(?=')|(?<![\w+/])~?/[\w.]{_PATH_END}",
    "id": r"\b(?:cluster|hsm)-(?=[a-z]*\d|[a-z]{11})[a-z0-9]{6,}\b"
    r"|\b(?:i|eni|sg|vpc|subnet)-[0-9a-f]{8,}\b",
    "host": r"\b[\w.-]+@[\w.-]+|\bip(?:-\d+){4}[\w.-]*"
    r"|\b(?!hsm\w+\.medium\b|attr\.[\w-]+=)(?:[\w-]+\.)+[a-z]{2,}\b",
    "address": r"\b\d{1,3}(?:\.\d{1,3}){3}\b|\b(?:[0-9a-f]{1,4}:){7}[0-9a-f]{1,4}\b"
    r"|(?<!\w)(?:[0-9a-f]{1,4}(?::[0-9a-f]{1,4})*)?::[0-9a-f][0-9a-f:.]*(?!\w)",
}


def result_file(
    probe: Probe,
    connection: DirectConnection,
    hsms: Sequence[HsmInfo],
    *,
    version: str | None,
    errors: Sequence[Mapping[str, str]],
    remaining: Sequence[str],
    transcripts: Sequence[Transcript],
) -> bytes:
    """Return the result as JSON. ``version`` is that of cloudhsm-cli, if known."""
    redactor = _Redactor(connection, hsms)
    untrusted = {
        "hsms": [{"vendor": h.vendor, "model": h.model, "mode": h.fips_state} for h in hsms],
        "observations": probe.observations,
        "errors": list(errors),
        "remaining": list(remaining),
        "transcripts": [transcript.text().splitlines() for transcript in transcripts],
    }
    document = {
        "format": _FORMAT,
        "approver_gui": __version__,
        "python": platform.python_version(),
        "cloudhsm_cli": version,
        "interrupted": probe.is_interrupted,
        "connection": {Embedded: "embedded", OverSsh: "ssh"}.get(type(connection), "local"),
        "assumptions": probe.verdicts,
        "tokens": [redactor.token(token) for token in probe.tokens],
        **{name: redactor.value(value) for name, value in untrusted.items()},
    }
    return f"{json.dumps(document, indent=2)}\n".encode()


class _Redactor:
    """Replaces known names, and anything that resembles one. Equal names get equal numbers."""

    def __init__(self, connection: DirectConnection, hsms: Sequence[HsmInfo]) -> None:
        paths = [str(Path.home()), tempfile.gettempdir(), str(Path(__file__).parents[3])]
        known = {"serial": [hsm.serial_number for hsm in hsms], "host": [platform.node()]}
        if isinstance(connection, Embedded):
            paths.append(str(connection.state_file))
        else:
            paths.append(connection.tool)
            known["id"] = [connection.cluster_id or ""]
        if isinstance(connection, OverSsh):
            destination = connection.prefix[-1].removeprefix("ssh://")
            known["host"] += re.sub(r":\d+$", "", destination).split("@")
        known["path"] = [path for path in paths if "/" in path.rstrip("/")]
        self._serials = [serial.encode() for serial in known["serial"] if serial]
        groups = []
        for kind, pattern in _PATTERNS.items():
            names = sorted(filter(None, known.get(kind, ())), key=len, reverse=True)
            end = _PATH_END if kind == "path" else r"(?![\w@-]|\.\w)"
            literals = [rf"(?<![\w-]){re.escape(name)}{end}" for name in names]
            if kind == "serial":
                literals = [re.escape(name) for name in names]
            groups.append(f"(?P<{kind}>{'|'.join([*literals, pattern])})")
        self._pattern = re.compile("|".join(groups), re.IGNORECASE)
        self._numbers: dict[str | None, dict[str, int]] = {}

    def value(self, value: object) -> object:
        if isinstance(value, str):
            return self._pattern.sub(self._placeholder, value)
        if isinstance(value, Mapping):
            return {name: self.value(item) for name, item in value.items()}
        return [self.value(item) for item in value] if isinstance(value, list) else value

    def token(self, untrusted: bytes) -> object:
        """Return a token's fields. Base64 data is kept, unless it has a serial number."""
        try:
            fields = dict(json.loads(untrusted))
        except ValueError, TypeError, RecursionError:
            return self.value(untrusted.decode(errors="replace"))
        redacted = {name: self.value(value) for name, value in fields.items()}
        for name in ("approval_data", "token"):
            with suppress(KeyError, ValueError):
                data = base64_bytes(str(fields[name]))
                has_serial = any(serial in data for serial in self._serials)
                redacted[name] = "<contains a serial number>" if has_serial else fields[name]
        return redacted

    def _placeholder(self, match: re.Match[str]) -> str:
        numbers = self._numbers.setdefault(match.lastgroup, {})
        return f"<{match.lastgroup}-{numbers.setdefault(match[0], len(numbers) + 1)}>"
