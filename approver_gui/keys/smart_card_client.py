# SPDX-License-Identifier: Apache-2.0
"""The way to a card: a process of its own, asked over a pipe, waited for with bounds.

A card's module is foreign native code. When it hangs, crashes or answers rubbish, its process
is ended, and one signature is lost and nothing else. A PIN goes over the pipe, never into
arguments, environment or files.
"""

import json
import subprocess
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import Thread
from typing import IO, Any

from approver_gui.errors import KeyStoreError, WrongPassphraseError
from approver_gui.keys.smart_cards import Card, CardKey, no_making
from approver_gui.signing import rsa_key
from approver_gui.signing.messages import Secret
from approver_gui.system import IS_WINDOWS, install_command, package_manager
from approver_gui.text import Sentence, say, verbatim

START_S, ANSWER_S, TOUCH_S = 20.0, 30.0, 90.0
"""How long to wait: for the module, for an answer, for somebody who touches the card."""
PCSCD = None if IS_WINDOWS else Path("/run/pcscd/pcscd.comm")
"""Where Debian's package pcscd listens, also when the service itself sleeps."""
_MAX_LINE_BYTES = 1024 * 1024
_TOUCH = say("Try once more, and touch the card when it blinks.")


class SmartCardClient:
    """A process with a card's module in it. Used by one thread at a time.

    Raises KeyStoreError where that cannot be loaded, ModuleNotFoundError without ``pkcs11``.
    """

    def __init__(
        self,
        module: str,
        answer_s: float = ANSWER_S,
        start_s: float = START_S,
        touch_s: float = TOUCH_S,
        pcscd: Path | None = PCSCD,
    ) -> None:
        if find_spec("pkcs11") is None:
            raise ModuleNotFoundError("No module named 'pkcs11'", name="pkcs11")
        self.module, self._answer_s, self._touch_s = module, answer_s, touch_s
        self._pcscd = pcscd
        self._process = subprocess.Popen(  # noqa: S603  our own module, a path as argument
            [sys.executable, "-m", "approver_gui.keys.smart_card_process", module],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            cwd=Path(__file__).parents[2],
        )
        self._reader: Thread | None = None
        try:
            self._read(start_s)
        except BaseException:
            self.close()
            raise

    def cards(self) -> tuple[Card, ...]:
        answer = self._ask({"do": "list"}, self._answer_s)
        told = answer.get("cards")
        if not isinstance(told, list):
            raise self._puzzled()
        if not answer.get("readers"):
            raise _no_reader(self._pcscd)
        return tuple(self._card(one) for one in told)

    def unlock(
        self,
        serial: str,
        ident: str,
        pin: Secret,
        *,
        label: str = "",
        slot: int | None = None,
        public: rsa_key.PublicKey | None = None,
    ) -> bool:
        """Open a key with the PIN; return whether the card wants it for each signature.

        The PIN is tried at one card only. Label and slot tell cards of one serial number apart,
        the public half keys of one id; KeyStoreError where it is not clear which is meant.
        """
        asked = _with_pin("unlock", serial, ident, pin)
        asked |= {"card": label, "slot": slot, "spki": public.spki.hex() if public else ""}
        return bool(self._ask(asked, self._answer_s).get("asks_each_time"))

    def sign(self, info: bytes) -> bytes:
        """Return what the card answers for a DigestInfo; nobody has verified it."""
        asked = {"do": "sign", "info": info.hex()}
        told = self._ask(asked, self._touch_s, _TOUCH).get("signature")
        try:
            return bytes.fromhex(told) if isinstance(told, str) else b""
        except ValueError:
            return b""

    def make(
        self, serial: str, ident: str, label: str, pin: Secret, *, card: Card | None = None
    ) -> None:
        """Make an RSA-2048 key on the card; on this very one of several with one number."""
        asked = _with_pin("make", serial, ident, pin)
        asked |= {"card": card.label if card else "", "slot": card.slot if card else None}
        self._ask({**asked, "label": label}, TOUCH_S)

    def close(self) -> None:
        self._process.kill()
        self._process.wait()
        is_read = self._reader is not None and self._reader.is_alive()
        for pipe in (self._process.stdin, None if is_read else self._process.stdout):
            if pipe:
                pipe.close()

    # --- the pipe ------------------------------------------------------------------------

    def _ask(
        self, asked: Mapping[str, object], patience_s: float, advice: Sentence | None = None
    ) -> Mapping[str, object]:
        pipe = self._process.stdin
        if pipe is None or pipe.closed:
            raise _gone()
        try:
            pipe.write(json.dumps(asked).encode() + b"\n")
            pipe.flush()
        except OSError as error:
            raise self._puzzled() from error
        return self._read(patience_s, advice)

    def _read(self, patience_s: float, advice: Sentence | None = None) -> Mapping[str, object]:
        pipe = self._process.stdout
        if pipe is None or pipe.closed:
            raise _gone()
        answer: SimpleQueue[bytes] = SimpleQueue()
        self._reader = Thread(target=_read_line, args=(pipe, answer), name="card", daemon=True)
        self._reader.start()
        try:
            line = answer.get(timeout=patience_s)
        except Empty:
            self.close()
            raise KeyStoreError(
                say("The card does not answer"),
                say("{module} was waited for, and ended.").put(module=self.module),
                advice or say("Take the card out, put it in again, and try once more."),
            ) from None
        self._reader.join()
        told = None
        with suppress(ValueError):
            told = json.loads(line) if line.endswith(b"\n") else None
        if not isinstance(told, dict):
            raise self._puzzled()
        if "trouble" in told:
            raise _trouble(str(told["trouble"]), str(told.get("what", "")), self.module)
        return told

    def _puzzled(self) -> KeyStoreError:
        """Return the error for a process that ended, or answered what nobody understands."""
        self.close()
        return KeyStoreError(
            say("The card's module has failed"),
            say("{module} ended, or answered what nobody understands.").put(module=self.module),
            say("Nothing was signed. Put the card in again, and try once more."),
        )

    def _card(self, told: Mapping[str, Any]) -> Card:
        try:
            return Card(
                module=self.module,
                serial=str(told["serial"]),
                label=str(told["card"]),
                model=str(told["model"]),
                maker=str(told["maker"]),
                keys=tuple(
                    _key(one) for one in told["keys"] if one["bits"] == rsa_key.KEY_BITS
                ),
                tries=_tries(told),
                is_ready=bool(told["is_ready"]),
                slot=int(told["slot"]),
            )
        except (KeyError, TypeError, ValueError) as error:
            raise self._puzzled() from error


def _with_pin(act: str, serial: str, ident: str, pin: Secret) -> dict[str, object]:
    typed = pin.reveal().decode("utf-8", "replace")
    return {"do": act, "serial": serial, "id": ident, "pin": typed}


def _read_line(pipe: IO[bytes], answer: "SimpleQueue[bytes]") -> None:
    """Hand on one line, in a thread: no system but Linux lets one wait for a pipe with a limit.

    Nobody else closes the pipe meanwhile, so it is closed here where it has ended.
    """
    line = b""
    with suppress(OSError):
        line = pipe.readline(_MAX_LINE_BYTES)
    if not line:
        pipe.close()
    answer.put(line)


def _key(told: Mapping[str, object]) -> CardKey:
    public = rsa_key.public_from_spki(bytes.fromhex(str(told["spki"])))
    return CardKey(str(told["id"]), str(told["label"]), public)


def _tries(told: Mapping[str, object]) -> Sentence | None:
    if told["pin_locked"]:
        return say("The PIN is blocked: only the PUK opens the card again.")
    if told["pin_final"]:
        return say("One try is left for the PIN; then the card is blocked.")
    return say("Few tries are left for the PIN.") if told["pin_low"] else None


def _trouble(word: str, what: str, module: str) -> KeyStoreError:
    if word in _KNOWN:
        return _KNOWN[word]()
    if word == "module":
        return KeyStoreError(
            say("The card's module cannot be loaded"),
            say("{module}: {what}.").put(module=module, what=what),
            say("Install the package of your card's maker, or choose another module."),
        )
    return KeyStoreError(
        say("The card refused"),
        say("Its module said: {what}.").put(what=what),
        say("Take the card out, put it in again, and try once more."),
    )


def _gone() -> KeyStoreError:
    return KeyStoreError(
        say("The card is not there"),
        say("The card with this key was taken out, or another one is in."),
        say("Put the card in, and try again."),
    )


_KNOWN: Mapping[str, Callable[[], KeyStoreError]] = {
    "pin-wrong": lambda: WrongPassphraseError(
        say("The PIN is wrong"),
        say("The card counts wrong tries by itself, and is blocked after a few."),
        say("Type it again with care; the PUK opens a blocked card."),
    ),
    "pin-locked": lambda: WrongPassphraseError(
        say("The PIN is blocked"),
        say("Too many wrong tries: the card lets nobody sign any more."),
        say("Set a new PIN with the PUK, as the help page on cards shows."),
    ),
    "pin-impossible": lambda: WrongPassphraseError(
        say("This can be no PIN"),
        say("The card takes no PIN of this length or with these characters."),
        say("Type the PIN of the card, not a passphrase."),
    ),
    "gone": _gone,
    "no-key": _gone,
    "several": lambda: KeyStoreError(
        say("Several cards could be meant"),
        say("They have one serial number and one label. No PIN was tried."),
        say("Take out all but the one that is meant, and try again."),
    ),
    "no-signing": lambda: KeyStoreError(
        say("This key cannot sign"),
        say("The card keeps it for something else, such as encryption."),
        say("Use another key on the card, or make one that signs."),
    ),
    "no-making": lambda: no_making(say("the one of the card's maker, or pkcs15-init")),
}
"""What the process answers with a word of ours."""


def _how_to_install_pcscd() -> Sentence:
    manager = package_manager()
    packages = {"apt-get": "pcscd", "dnf": "pcsc-lite", "zypper": "pcsc-lite", "pacman": "ccid"}
    if manager not in packages:
        return say("Install pcscd with your system's package manager.")
    command = install_command(manager, [packages[manager]])
    return say("Install it: {command}").put(command=verbatim(command))


def _no_reader(pcscd: Path | None) -> KeyStoreError:
    if pcscd and not pcscd.exists():
        return KeyStoreError(
            say("The service for card readers is missing"),
            say("No reader can be asked: pcscd is not installed, or does not run."),
            _how_to_install_pcscd(),
        )
    return KeyStoreError(
        say("There is no card reader"),
        say("No reader and no YubiKey is plugged in, or the system does not know it."),
        say("Plug it in, wait a moment, and look again."),
    )
