# SPDX-License-Identifier: Apache-2.0
"""The audit log of an embedded cluster: its events and their text format.

Each HSM has its own stream. Sequence numbers have no gaps and start at 0 whenever the HSM
restarts. The reboot counter distinguishes the restarts.

Source: AWS CloudHSM User Guide, "Interpreting HSM audit logs" and "HSM audit log reference".
"""

import hashlib
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

CRYPTO_USER = "CN_CRYPTO_USER"
CRYPTO_OFFICER = "CN_CRYPTO_OFFICER"
APPLIANCE_USER = "CN_APPLIANCE_USER"
UNACTIVATED_OFFICER = "CN_CRYPTO_PRE_OFFICER"

SUCCESS = "SUCCESS"
WRONG_PASSWORD = "RET_USER_LOGIN_FAILURE"  # noqa: S105  the log's word for it
NO_SUCH_USER = "user isn't initialized or user with this name doesn't exist"

_USER_TYPES = {CRYPTO_USER: 1, CRYPTO_OFFICER: 2, APPLIANCE_USER: 5, UNACTIVATED_OFFICER: 6}
_TYPE_OF_ROLE = {
    "admin": CRYPTO_OFFICER,
    "crypto-user": CRYPTO_USER,
    "unactivated-admin": UNACTIVATED_OFFICER,
    "internal(APPLIANCE_USER)": APPLIANCE_USER,
}
_ERRORS = {NO_SUCH_USER: 157, WRONG_PASSWORD: 163}
_OTHER_ERROR = 1  # placeholder for errors whose number is not published
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MICROSECOND = timedelta(microseconds=1)


@dataclass(frozen=True, slots=True)
class LogEvent:
    """An audit event, which may refer to a user or to keys."""

    opcode: str
    number: int
    response: str = SUCCESS  # or the HSM's error text
    username: str | None = None
    user_type: str | None = None
    private_handle: int | None = None
    public_handle: int | None = None


@dataclass(frozen=True, slots=True)
class LogLine:
    """An audit event as recorded by one HSM."""

    reboot: int  # the HSM's reboot counter
    sequence: int  # the event's number since the last restart, from 0
    at_us: int  # microseconds since 1970 UTC by the HSM's clock
    session_handle: int
    event: LogEvent


def user_type(role: str) -> str:
    return _TYPE_OF_ROLE[role]


def microseconds(moment: datetime) -> int:
    return (moment - _EPOCH) // _MICROSECOND


def session_handle(serial: str, session: str) -> int:
    """Return a session's handle on an HSM, without revealing the session ID."""
    digest = hashlib.sha256(f"{serial}/{session}".encode()).digest()
    return 0x1000000 | int.from_bytes(digest[:3])


def text(line: LogLine) -> str:
    moment = _EPOCH + line.at_us * _MICROSECOND
    event = line.event
    number = _ERRORS.get(event.response, _OTHER_ERROR)
    failed = f"{number}:HSM Error: {event.response}"
    shown = [
        f"Time: {moment:%m/%d/%y %H:%M:%S.%f}, usecs:{line.at_us}",
        f"Sequence No : {line.sequence:#x}",
        f"Reboot counter : {line.reboot:#x}",
        "Command Type(hex) : CN_MGMT_CMD (0x0)",
        f"Opcode : {event.opcode} ({event.number:#x})",
        f"Session Handle : {line.session_handle:#x}",
        f"Response : {'0:HSM Return: SUCCESS' if event.response == SUCCESS else failed}",
    ]
    if event.private_handle is not None or event.public_handle is not None:
        shown += [
            "Log type : MGMT_KEY_DETAILS_LOG (1)",
            f"Priv/Secret Key Handle : {event.private_handle or 0}",
            f"Public Key Handle : {event.public_handle or 0}",
        ]
    elif event.username is not None and event.user_type is not None:
        shown += [
            "Log type : MGMT_USER_DETAILS_LOG (2)",
            f"User Name : {event.username}",
            f"User Type : {event.user_type} ({_USER_TYPES[event.user_type]})",
        ]
    else:
        shown.append("Log type : MINIMAL_LOG_ENTRY (0)")
    return "\n".join(shown)


def as_text(stream: Iterable[LogLine]) -> Iterator[str]:
    return (f"{text(line)}\n\n" for line in stream)


def as_log_events(stream: Iterable[LogLine]) -> Iterator[str]:
    """Yield a stream in chunks, as the JSON output of ``aws logs get-log-events``.

    Times are in milliseconds. Source: Amazon CloudWatch Logs API Reference, GetLogEvents.
    """
    yield '{"events": ['
    comma = "\n"
    first = 0
    last = 0
    for line in stream:
        last = line.at_us // 1000
        first = first or last
        event = {"timestamp": last, "message": text(line), "ingestionTime": last}
        yield comma + json.dumps(event)
        comma = ",\n"
    yield f'\n], "nextForwardToken": "f/{last}/s", "nextBackwardToken": "b/{first}/s"}}\n'
