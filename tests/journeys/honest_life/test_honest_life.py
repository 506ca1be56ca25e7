# SPDX-License-Identifier: Apache-2.0
"""Tests that an honest team meets only useful warnings, while dishonest twins are reported.

A warning is useful if its reader can check it, and the result could change their decision.
"""

import hashlib
import json
import re
from datetime import timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization

from tests.cli.console import start
from tests.hsm.embedded.owned import a_key
from tests.journeys.honest_life.payload_files import payroll_csv, write_text_file
from tests.journeys.honest_life.team import (
    ADMINS,
    APPROVERS,
    CLUSTER,
    USERS,
    Interruption,
    Team,
)
from tests.journeys.honest_life.twins import Twins, words_of
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.linux_only("the coordinator's commands need Linux")
NEWCOMERS = {"add a person": "user5", "replace a person": "user6"}
UNAVOIDABLE = {
    # This key's other tokens had sheets, and a thief would omit the sheet too.
    *(
        Interruption("bare token", user, kind)
        for user in APPROVERS
        for kind in ("S13", "reason")
    ),
    # The approver cannot know that the first token was unused, or why it has no receipt.
    *(Interruption("retry", "user2", kind) for kind in ("V3", "reason", "waiting")),
    # A new key gains a vote, so its words must be compared with the newcomer.
    *(
        Interruption(step, user, kind)
        for step in NEWCOMERS
        for user in APPROVERS
        for kind in ("P1", "reason")
    ),
}


def release(version):
    digest = hashlib.sha256(version.encode()).hexdigest()
    return write_text_file(f"app-{version}.sha256", f"{digest}  app-{version}.tar.gz\n")


def set_up(team):
    team.begin("set-up")
    for user in (*ADMINS, *USERS):
        team.create_key(user)
    team.run_plan(USERS)
    team.console(  # A plan creates only one key.
        *(
            "key generate-asymmetric-pair ec --curve secp256r1"
            f" --public-label {label}-public --private-label {label}"
            " --public-attributes verify=true"
            " --private-attributes sign=true extractable=false destroyable=false"
            " --share-crypto-users user2 user3 user4"
            " --manage-private-key-quorum-value 2 --use-private-key-quorum-value 2"
            for label in ("release", "root")
        )
    )


def sign_releases(team, twins):
    team.begin("release 1.0", days=1)
    team.execute(*team.request("release", release("1.0")))
    twins.repeat_release()
    team.begin("bare token", days=2)
    twins.repeat_bare_token(sign_by_hand(team))
    team.begin("release 1.1", days=0.2)
    team.execute("--sign", release("1.1"), "--key", "release")


def sign_by_hand(team):
    """Request and use a token at the console, as AWS's guide describes. Return its path."""
    path, merged = team.new_folder() / "token.json", Path("merged.json").absolute()
    state = Path(CLUSTER).absolute()
    with start("cluster", "console", "--state", state, home=Path.cwd()) as console:
        request = f"--service key-usage --token {path} --filter attr.label=release"
        lines = f"{team.console_login()}\nquorum token-sign generate {request}\n"
        console.stdin.write(lines.encode())
        console.stdin.flush()
        assert any(b'path"' in line for line in console.stdout)
        signed = (json.loads(team.approve(user, path).read_text()) for user in APPROVERS)
        entries = [token["signatures"][0] for token in signed]
        merged.write_text(json.dumps({**json.loads(path.read_text()), "signatures": entries}))
        command = "crypto sign ecdsa --key-filter attr.label=release --hash-function sha256"
        out, _err = console.communicate(f"{command} --data aGk= --approval {merged}\n".encode())
    assert b'"signature"' in out
    return path


def pay_salaries(team, twins):
    team.begin("payroll 1", days=1)
    team.before_receipt = twins.withhold_receipt
    team.execute(*team.request("payroll", write_text_file("payroll.csv", payroll_csv(team))))
    team.before_receipt = lambda _digest: None
    team.begin("payroll 2", days=31)
    request = team.request("payroll", write_text_file("payroll.csv", payroll_csv(team)))
    team.begin("retry")
    team.execute(  # user3 is too late for the first token.
        *request,
        users=["user2"],
        wait_s=1,
        codes=(6,),
        before=lambda: twins.swap_payroll(payroll_csv(team, is_diverted=True)),
    )
    team.begin("retry", days=0.01)
    team.execute(*request)


def issue_certificates(team):
    team.begin("root certificate", days=1)
    line = (*team.login(), "--key", "root", "--out", "root.pub")
    team.coordinate("hsm", "public-key", *line, secrets=[team.passwords["user1"]])
    order = 'kind = "root"\npublic_key = "root.pub"\nsubject = "CN=Example Root"\ndays = 7300\n'
    team.coordinate("prepare", write_text_file("root.toml", order), "--out", "root.der")
    root = team.execute(*team.request("root", "root.der", "--form", "pem"), out="root.pem")
    team.begin("issuing certificate", days=1)
    subject = x509.Name.from_rfc4514_string("CN=Example Issuing CA")
    csr = x509.CertificateSigningRequestBuilder(subject).sign(a_key("issuing"), hashes.SHA256())
    Path("issuing.csr").write_bytes(csr.public_bytes(serialization.Encoding.PEM))
    order = (
        f'kind = "certificate"\nissuer = "{root}"\nfor = "issuing.csr"\ndays = 1825\n'
        'ca = true\npath_length = 0\ncrl_url = "http://pki.example.com/root.crl"\n'
    )
    team.coordinate("prepare", write_text_file("issuing.toml", order), "--out", "issuing.der")
    options = ("--form", "pem", "--certificate", root)
    team.execute(*team.request("root", "issuing.der", *options), out="issuing.pem")


def change_people(team, twins):
    team.begin("add a person", days=29)
    team.create_key("user5")
    team.run_plan((*USERS, "user5"))
    twins.disguise_as_sharing()
    twins.extend_policy_change("user5")
    for label in ("release", "root"):
        team.execute("--share", "user5", "--key", label, out="")
    team.begin("payroll 3", days=0.1)
    users = ("user2", "user5")
    request = team.request(
        "payroll", write_text_file("payroll.csv", payroll_csv(team)), users=users
    )
    team.execute(*request, users=users)
    twins.disguise_as_key_test("user5")
    team.begin("replace a person", days=2)
    twins.remove_carelessly()
    team.create_key("user6")
    team.run_plan((*USERS[:3], "user5", "user6"), leaving=["user4"])
    team.begin("tighten the policy", days=2)
    team.change_policy("--requester", "excluded")
    team.begin("change a password", days=2)
    line = ("--change-password", "user3", "--new-password-fd", "FD")
    team.execute(*line, user="admin", out="", secrets=["pw-user3-2"])


def replace_hardware(team, twins):
    team.begin("replace all HSMs", days=2)
    team.run(
        "coordinator", "cluster", "fault", "hsm-replaced", "--amount", 2, "--state", CLUSTER
    )
    line = ("--sign", release("1.2"), "--key", "release", "--new-hsms")
    team.execute(*line, before=lambda: twins.swap_public_key("a change of people"))
    team.begin("new laptop", days=2)
    Path("backup").mkdir()
    line = ("--out", "backup", "--with-key", "user3", "--passphrase-fd", "FD", "--json")
    backup = team.run("user3", "backup", "create", *line, secrets=[PASSPHRASE]).json
    team.homes["user3"], code = "user3-new", backup["recovery_code"]
    option = ("--recovery-code-fd", "FD")
    team.run("user3", "backup", "restore", backup["file"], *option, secrets=[code])
    line = (backup["key_file"], *option, "--passphrase-fd", "FD", "--passphrase-only")
    team.run("user3", "keys", "restore", *line, secrets=[code, PASSPHRASE])
    request = team.request("release", release("1.3"))
    team.execute(*request, before=lambda: twins.swap_public_key("a signature"))


@pytest.mark.long
def test_honest_team_meets_only_unavoidable_warnings_and_twins_are_reported(
    tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    team = Team()
    twins, first_day = Twins(team), team.now() - timedelta(1)

    set_up(team)
    sign_releases(team, twins)
    pay_salaries(team, twins)
    issue_certificates(team)
    change_people(team, twins)
    replace_hardware(team, twins)
    team.begin("export", days=3)
    period = ("--from", f"{first_day:%F}", "--to", f"{team.now():%F}")
    team.coordinate("report", *period, "--out", "export", "--json")
    team.coordinate("report", "--verify", "export", "--json")
    team.note_what_waits()

    met = team.interruptions
    assert {it: messages for it, messages in met.items() if it not in UNAVOIDABLE} == {}
    assert {it: len(messages) for it, messages in met.items()} == dict.fromkeys(UNAVOIDABLE, 1)
    for step, newcomer in NEWCOMERS.items():
        (message,) = met[Interruption(step, "user2", "P1")]
        assert re.search(words_of(team.fingerprints[newcomer]), message)
    assert [name for name, is_reported in twins.reported.items() if not is_reported] == []
    assert len(twins.reported) == 23  # The receipt that is missing after the retry is the 24th.
