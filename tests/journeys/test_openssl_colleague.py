# SPDX-License-Identifier: Apache-2.0
"""An approver who has only OpenSSL, and runs the commands of *Keep using OpenSSL*."""

import re
import shutil
from contextlib import closing
from io import BytesIO
from pathlib import Path

import pexpect
import pytest
from PySide6.QtWidgets import QDialog

from approver_gui.features.setup.running import stops
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.tokens import codec
from approver_gui.tokens.voters import Policy
from tests.features.setup.runs import USER3, Run
from tests.flows.ceremony.replies import acceptance_of
from tests.keys.stand_ins import PASSPHRASE
from tests.team.computers.desks import Office

pytestmark = [
    pytest.mark.linux_only("the commands need a Linux shell"),
    pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl"),
]

HELP = Path(__file__).parents[2] / "resources" / "help"


def commands(page="openssl.md"):
    """Return the blocks for the key, the registration, a token and a policy."""
    section = (HELP / page).read_text("utf-8").rpartition("\n## ")[2]
    return re.findall(r"(?:^    .+\n)+", section, re.M)


def run(block, folder, **files):
    """Run a block as user3, with the given file in place of each name in capitals."""
    for name, path in files.items():
        block = re.sub(rf"{name}\.[\w.-]+", f"'{path}'", block)
    script = block.replace("olli", "user3")
    with pexpect.spawn(
        "bash", ["-eo", "pipefail", "-c", script], cwd=folder, timeout=60, use_poll=True
    ) as shell:
        shell.logfile_read = output = BytesIO()
        while shell.expect([pexpect.EOF, "pass phrase[^:]*:"]):
            shell.sendline(PASSPHRASE)
    assert shell.exitstatus == 0, shell.before
    return output.getvalue().decode()


def test_german_page_has_the_same_commands():
    assert commands("openssl.de.md") == commands()


@pytest.mark.long
def test_commands_create_a_key_register_it_and_approve(tmp_path):
    create, register, approve, approve_policy = commands()
    (own := tmp_path / "own").mkdir()
    printed = run(create, own)
    setup = Run(tmp_path)

    stop = setup.until(stops.RegistrationStop, user=USER3).stop
    run(register, own, REGISTRATION=stop.token.saved.path)
    for name in "user3.sig", "user3.pub":
        shutil.copy(own / name, setup.drive)
    setup.runner.poll()
    assert setup.runner.poll().stop.key_fingerprint.hex() in printed
    setup.runner.register_key()

    stop = setup.until(stops.ApprovalsStop).stop
    run(approve, own, TOKEN=stop.token.saved.path)
    shutil.copy(own / "user3.sig", setup.drive)
    setup.runner.poll()
    assert setup.runner.poll().stop.approved == ("user3",)
    setup.sign(stop, "user2")
    setup.until(stops.FinishedStop)

    services = setup.runner.flow.services
    editor = PolicyEditor(services.roster_file, services.journal, services.clock)
    editor.create_first(WantedPolicy(Policy(needed=2)))
    change = editor.draft(WantedPolicy(Policy(needed=3), "user1"))
    request = editor.hand_out(change, setup.drive / "change.json")
    printed = run(approve_policy, own, POLICY=setup.drive / "change.to-sign.txt")
    approvals = editor.collect([("user3.sig", (own / "user3.sig").read_bytes())])
    assert [it.username for it in approvals.votes.approvers] == ["user3"]
    assert [str(it.words) for it in approvals.findings if it.check_id != "P4"] == []
    assert request.text("to_sign_sha256") in printed


@pytest.fixture
def office(qtbot, tmp_path):
    """Return an office in which north has used a bare approval of user4."""
    with closing(Office(qtbot, tmp_path)) as office:
        office.without_sheet = {"user4"}
        assert office.north.send({"first.txt": b"first"}, in_window=False).signatures == 1
        yield office


@pytest.mark.long
def test_readme_says_once_what_bare_approvals_do_not_prove(office):
    office.north.send({"second.txt": b"second"}, in_window=False)
    rows, readme = office.north.export()
    faults, _heading, rest = readme.partition("Missing or damaged")[2].partition(
        "What some verified"
    )
    assert not any(row["id"].lstrip("'") in faults for row in rows)
    assert all(row["id"].lstrip("'") in rest for row in rows)
    assert readme.count("signed only the token") == 1


@pytest.mark.long
@pytest.mark.parametrize("has_accepted", [True, False])
def test_review_does_not_wait_for_him(office, has_accepted):
    desk, path = office.north, office.folder / "note.txt"
    path.write_bytes(b"a note")
    user = desk.user
    desk.window.controller.new_operation()
    desk.window.controller.operation.take_files([path])
    user.select("Key", "release-key")
    user.click("Send for review")
    desk.poll()
    (request,) = office.shared.glob("*/*.request.json")
    if has_accepted:
        name, reply = acceptance_of(codec.parse(request.read_bytes()), "user3")
        request.with_name(name).write_bytes(reply)
        user.read("user4\nSigns only the token")

    user.click("Request token")

    assert isinstance(user.front, QDialog) != has_accepted
    assert bool(desk.window.state.live()) == has_accepted
