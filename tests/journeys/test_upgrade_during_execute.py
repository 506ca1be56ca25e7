# SPDX-License-Identifier: Apache-2.0
"""``execute`` can wait for an hour, during which the program may be upgraded."""

import re
from datetime import UTC, datetime

import pytest

from tests.cli.codes import DONE
from tests.cli.console import Console, start
from tests.cli.plan_changes import finished_site
from tests.cli.setup_site import PASSWORD
from tests.keys.stand_ins import PASSPHRASE

pytestmark = [pytest.mark.linux_only("the coordinator runs only on Linux"), pytest.mark.long]

PAYMENTS = b"name,iban,amount\nAlba Ltd,DE89370400440532013000,19.00\n"


@pytest.mark.parametrize("data", [PAYMENTS, b"<a/>", b"{}"], ids=["csv", "xml", "json"])
def test_execute_imports_none_of_our_modules_once_it_waits(tmp_path, data):
    site = finished_site(tmp_path)
    console = Console(site.folder / "home")
    console.clock.now = datetime.now(UTC)
    (file := tmp_path / "file").write_bytes(data)
    (drive := tmp_path / "drive").mkdir()
    with start(
        *("--home", site.folder / "home", "execute", "--connect", f"embedded:{site.state}"),
        *("--as", "user1", "--role", "crypto-user", "--password-fd", 0, "--key", "release-key"),
        *("--sign", file, "--out", tmp_path / "signature", "--wait", 60),
        *("--out-token", drive / "token.json", "--watch", drive),
        home=tmp_path,
        environ={"PYTHONPROFILEIMPORTTIME": "1"},
        text=True,
    ) as process:
        process.stdin.write(f"{PASSWORD}\n")
        process.stdin.close()
        assert any(line.startswith("Waiting for 2") for line in process.stderr)
        for name in ("user2", "user3"):
            line = (
                "sign",
                drive / "token.json",
                "--key",
                name,
                "--as",
                name,
                "--role",
                "crypto-user",
            )
            line += ("--out", drive / f"{name}.json", "--acknowledge", "Checked by phone")
            assert console.run(*line, typed=[PASSPHRASE]).code == DONE
        later = process.stderr.read()
    assert process.returncode == 0, later
    assert re.findall(r"\| +(approver_gui\S*)", later) == []
