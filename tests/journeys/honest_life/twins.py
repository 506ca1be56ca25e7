# SPDX-License-Identifier: Apache-2.0
"""Dishonest copies of the honest team's files, each of which must be reported.

They are only inspected, which changes no approver's records.
"""

import base64
import hashlib
import json
import re
from collections.abc import Callable, Sequence
from itertools import count
from pathlib import Path

from approver_gui.text import first_words
from tests.journeys.honest_life.team import Team, statement_of

WARNS, STOPS, ANY = ("doubt", "stop"), ("stop",), ("good", "doubt", "stop")
_RECORD_BYTES = 80
_FIELDS = {"code": (2, 2), "key": (8, 8), "nonce": (16, 16)}  # offset and size in a record


def words_of(fingerprint: bytes) -> str:
    """Return a pattern for the first four comparison words of a key."""
    return r"\W+".join(first_words(fingerprint).split()[:4])


def altered(token: dict, **values: int) -> dict:
    """Return a token with other values in the fields of each HSM's record."""
    data = bytearray(base64.b64decode(token["approval_data"]))
    for name, value in values.items():
        offset, size = _FIELDS[name]
        for start in range(offset, len(data), _RECORD_BYTES):
            data[start : start + size] = value.to_bytes(size)
    digest = hashlib.sha256(data).digest()
    encoded = (base64.b64encode(field).decode() for field in (data, digest))
    return {**token, **dict(zip(("approval_data", "token"), encoded, strict=True))}


def _edited(envelope: dict, edit: Callable[[dict], object]) -> dict:
    edit(statement := statement_of(envelope))
    return {**envelope, "payload": base64.b64encode(json.dumps(statement).encode()).decode()}


class Twins:
    """A forger who has the team's latest files. ``reported`` has the result of each attempt."""

    def __init__(self, team: Team) -> None:
        self._team, self._numbers = team, count()
        self.reported: dict[str, bool] = {}

    def _forge(
        self,
        token: dict,
        sheet: dict | None = None,
        payload: tuple[str, str] | None = None,
        key_digest: str = "",
    ) -> Path:
        """Save a token, and a sheet that is adapted to it and to a payload's name and text."""
        (folder := Path("twins", str(next(self._numbers)))).mkdir(parents=True)

        def adapt(statement: dict) -> None:
            operation, subjects = statement["predicate"], statement["subject"]
            subjects[-1]["digest"]["sha256"] = base64.b64decode(token["token"]).hex()
            if payload:
                name, text = payload
                (folder / name).write_text(text)
                subjects[0]["digest"]["sha256"] = hashlib.sha256(text.encode()).hexdigest()
                operation["payload"] = {"name": name, "size": str(len(text))}
            if key_digest:
                operation["key"]["sha256"] = key_digest

        if sheet:
            (folder / "token.sheet.json").write_text(json.dumps(_edited(sheet, adapt)))
        (folder / "token.json").write_text(json.dumps(token))
        return folder / "token.json"

    def _try(
        self,
        name: str,
        path: Path,
        check_id: str,
        verdicts: Sequence[str] = WARNS,
        message: str = "",
        user: str = "user2",
    ) -> None:
        self.reported[name] = any(
            re.fullmatch(check_id, check["id"])
            and check["verdict"] in verdicts
            and re.search(message, check["words"])
            for check in self._team.inspect(user, path)["checks"]
        )

    def repeat_release(self) -> None:
        sent = self._team.sent["sign"]
        path = self._forge(altered(sent.token, nonce=1), sent.sheet)
        self._try("second token for an executed release", path, "V3|V5")

    def repeat_bare_token(self, path: Path) -> None:
        second = self._forge(altered(json.loads(path.read_text()), nonce=1))
        self._try("second bare token", second, "T13", ANY)
        self._try("approved token again", path, "T13")

    def withhold_receipt(self, digest: str) -> None:
        pending = self._team.run("user2", "journal", "pending", "--json").out
        self.reported["withheld receipt"] = digest in pending

    def swap_payroll(self, text: str) -> None:
        sent = self._team.sent["sign"]
        same_name = self._forge(sent.token, sent.sheet, ("payroll.csv", text))
        other_name = self._forge(sent.token, sent.sheet, ("payroll-2.csv", text))
        self._try("payroll swapped under its name", same_name, "V2")
        self._try("payroll swapped under another name", other_name, "V2", ANY, "(?i)differ")
        self._try("changed account", other_name, "S10")

    def disguise_as_sharing(self) -> None:
        sent = self._team.sent["share-key"]
        token, sheet = sent.token, sent.sheet
        keyless = altered(token, key=0)
        del keyless["key_reference"]
        for name, forged in (
            ("signing token as sharing", altered(token, code=5)),
            ("user token as sharing", altered(token, code=3, key=0)),
        ):
            self._try(name, self._forge(forged, sheet), "T4", STOPS)
        for name, forged in (
            ("unknown code without a key", keyless),
            ("sharing as a cluster setting", {**token, "service": "cluster"}),
            ("key management without a sheet", altered(token, nonce=1)),
        ):
            self._try(name, self._forge(forged), "T4", user="stranger")
        other_key = {**altered(token, key=0x7777), "key_reference": "0x7777"}
        self._try("sharing of another key", self._forge(other_key, sheet), "S2", STOPS)

    def extend_policy_change(self, newcomer: str) -> None:
        key, envelope = b"\xab" * 32, self._team.sent["policy"].token
        extra = {"username": "user9", "role": "crypto-user", "person": "", "sha256": "cd" * 32}

        def swap(username: str) -> Callable[[dict], None]:
            def edit(policy: dict) -> None:
                (person,) = (it for it in policy["people"] if it["username"] == username)
                person["sha256"] = key.hex()

            return edit

        for name, edit, message in (
            ("dropped rule", lambda policy: policy.update(requires_sheet=False), "sheet"),
            ("colleague's key swapped", swap("user3"), "user3"),
            ("newcomer's key swapped", swap(newcomer), words_of(key)),
            ("extra key", lambda policy: policy["people"].append(extra), "user9"),
        ):
            forged = _edited(envelope, lambda it, edit=edit: edit(it["predicate"]["after"]))
            self._try(name, self._forge(forged), "P1", message=message)

    def disguise_as_key_test(self, newcomer: str) -> None:
        token = altered(self._team.sent["sign"].token, nonce=1)
        entry = {"approval_data": token["approval_data"], "unsigned": token["token"]}
        registration = self._forge({"version": "2.0", "tokens": [{**entry, "signed": ""}]})
        self._try("signing token as a registration", registration, "T4", STOPS, user=newcomer)
        path = self._forge(token)
        self._try("signing token as a test", path.rename(path.with_stem("key-test")), "S13")

    def remove_carelessly(self) -> None:
        team = self._team
        team.write_plan(["user1", "user5"], leaving=["user2", "user3", "user4"])
        line = ("cluster", "setup", "--plan", "plan.toml", "--dry-run")
        ended = team.run("coordinator", *line, codes=(0, 3))
        found = re.search(r"(?im)(stop|warning): .*(release|root)", ended.out + ended.err)
        self.reported["too few approvers remain"] = bool(found)
        (roster,) = team.places("coordinator").rosters_folder.glob("*.json")
        line = (*team.login("admin"), "--delete-user", "user4", "--roster", roster)
        secrets = [team.passwords["admin"]]
        ended = team.run(
            "second", "request", "create", *line, "--out", "removal", secrets=secrets
        )
        found = re.search(r"(?i)(warning|caution): .*keys", ended.out + ended.err)
        self.reported["removal without listed keys"] = bool(found)

    def swap_public_key(self, after: str) -> None:
        sent = self._team.sent["sign"]
        path = self._forge(sent.token, sent.sheet, key_digest="ef" * 32)
        self._try(
            f"other public key after {after}", path, "S12", message="public key|fingerprint"
        )
