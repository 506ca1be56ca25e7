# SPDX-License-Identifier: Apache-2.0
"""Kill ``cluster setup`` (SIGKILL) before and after each action, then rerun it.

The rerun must complete the plan, and the audit log must show that nothing was done
twice. Each command is forked from a process that has already created the cluster, the
plan and the keys. The cluster runs inside the command's process.
"""

import os
import re
import shutil
import sys
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pytest

from approver_gui.hsm.embedded.cluster import Cluster
from tests.cli.codes import DONE
from tests.cli.console import everything_below
from tests.cli.setup_site import InProcessSite
from tests.kill_server import die, kill_on_command, serve

PAIR = ("user1", "user2")
"""The users in the plan. Their keys are local, so they sign immediately."""
BEGUN = (
    *("authority_asked", "signature_asked", "initialisation_begun", "host_preparation_begun"),
    *("activation_begun", "user_creation_begun", "token_handed_out", "registration_begun"),
    *("key_making_begun", "token_issued", "execution_begun"),
)
"""Journal events that are written before an action."""
ANSWERS = (
    *("root_confirmed", "authority_chosen", "csr_signed", "initialised", "certificate_placed"),
    *("activation_done", "user_creation_done", "registration_asked", "token_handed_out"),
    *("signed_file_saved", "roster_changed", "registration_done", "key_making_done"),
    *("execution_done",),
)
"""Journal events that record the result of an action."""
FILES = ("issuing.key.json", "issuing.crt", "customerCA.crt", "issuing.attempts.json")
"""Files written while the issuing CA is created and used (one journal event)."""
KILL_POINTS = {
    "after begun": [{"event": event} for event in BEGUN],
    "before answers": [{"event": event, "is_written": False} for event in ANSWERS],
    "with files": [{"file": name} for name in FILES],
}
ONCE = {
    "CN_INIT_TOKEN": 1,
    "CN_INIT_DONE": 1,
    "CN_CHANGE_PSWD": 1,  # the activation
    "CN_CREATE_USER": len(PAIR),
    "CN_GENERATE_KEY_PAIR": 1,
}
"""Expected number of each state-changing opcode in an HSM's audit log."""


@dataclass(frozen=True)
class KillPoint:
    """The point at which a run is killed: a journal event or the creation of a file."""

    folder: Path
    event: str = ""
    is_written: bool = True
    file: str = ""


def site_in(folder):
    site = InProcessSite(folder)
    site.everybody = dict.fromkeys(PAIR, "crypto-user")
    site.signers = set(PAIR)
    return site


def prepare(folder):
    site = site_in(folder)
    site.give_keys(*PAIR)
    site.write_plan(without=', "user3"')
    site.edit_plan(("use = 2\n", 'use = 2\nkind = "ec-secp256r1"\n'))


def set_up(point):
    """Run ``cluster setup``, which must complete the whole plan unless it is killed."""
    write, last = os.write, f'{{"act":"{point.event}"'.encode()

    def dying_write(descriptor, data):
        is_last = bytes(data[: len(last)]) == last
        if is_last and not point.is_written:
            die()
        count = write(descriptor, data)
        return die() if is_last else count

    def dying(put):
        def step(old, new, **named):
            put(old, new, **named)
            if Path(new).name == point.file:
                die()

        return step

    os.write = dying_write
    os.link, os.replace, os.rename = map(dying, (os.link, os.replace, os.rename))
    ended = site_in(point.folder).run()
    assert ended.code == DONE, ended.out + ended.err


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    return tmp_path_factory.mktemp("template")


@pytest.fixture(scope="module")
def run(template):
    """Yield a function that runs a command and returns whether it was killed."""
    with kill_on_command(__name__, template) as run:
        yield run


@pytest.mark.long
@pytest.mark.parametrize("points", KILL_POINTS.values(), ids=KILL_POINTS)
def test_rerun_after_kill_completes_plan_without_repeating_actions(
    run, template, tmp_path, points
):
    place = Path(shutil.copytree(template, tmp_path / "place"))
    for point in points:
        assert run(KillPoint(place, **point)) is True, point
    assert run(KillPoint(place)) is False
    site = site_in(place)
    with closing(Cluster.open(site.state)) as cluster:
        texts = ["".join(cluster.log_text(unit.serial)) for unit in cluster.status().units]
    for log in (re.findall(r"Opcode : (\w+)", text) for text in texts):
        assert {opcode: log.count(opcode) for opcode in ONCE} == ONCE
    before = everything_below(place)
    assert run(KillPoint(place)) is False
    assert everything_below(place) == before


if __name__ == "__main__":
    serve(Path(sys.argv[1]), prepare, lambda fields: set_up(KillPoint(**fields)))
