# SPDX-License-Identifier: Apache-2.0
"""``execute`` can wait for an hour, during which the program may be upgraded."""

import re

import pytest

from approver_gui.tokens.operation_file import parse_operation
from tests.cli.console import start
from tests.cli.plan_changes import finished_site
from tests.cli.setup_site import PASSWORD
from tests.hsm.approvers import approved, approved_sheet

pytestmark = [pytest.mark.linux_only("the coordinator runs only on Linux"), pytest.mark.long]

PAYMENTS = b"name,iban,amount\nAlba Ltd,DE89370400440532013000,19.00\n"


@pytest.mark.parametrize("data", [PAYMENTS, b"<a/>", b"{}"], ids=["csv", "xml", "json"])
def test_execute_imports_none_of_our_modules_once_it_waits(tmp_path, data):
    site = finished_site(tmp_path)
    (file := tmp_path / "file").write_bytes(data)
    (drive := tmp_path / "drive").mkdir()
    with start(
        *("--home", site.folder / "home", "execute", "--connect", f"embedded:{site.state}"),
        *("--as", "user1", "--role", "crypto-user", "--password-fd", 0, "--key", "release-key"),
        *("--sign", file, "--out", tmp_path / "signature", "--wait", 120),
        *("--out-token", drive / "token.json", "--watch", drive),
        home=tmp_path,
        environ={"PYTHONPROFILEIMPORTTIME": "1"},
        text=True,
    ) as process:
        process.stdin.write(f"{PASSWORD}\n")
        process.stdin.close()
        assert any(line.startswith("Waiting for 2") for line in process.stderr)
        sheet = parse_operation((drive / "token.sheet.json").read_bytes())
        (drive / "a.sheet.json").write_bytes(approved_sheet(sheet, "user2", "user3"))
        token = (drive / "token.json").read_bytes()
        (drive / "a.json").write_bytes(approved(token, "user2", "user3"))
        later = process.stderr.read()
    assert process.returncode == 0, later
    assert re.findall(r"\| +((?:approver_gui|cryptography)\S*)", later) == []
