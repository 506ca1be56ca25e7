# SPDX-License-Identifier: Apache-2.0
"""The commands that a change of people asks someone to run on the executor's host."""

import shlex
from collections.abc import Sequence
from typing import TYPE_CHECKING

from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.setup.by_hand import Instruction
from approver_gui.text import Sentence, say

if TYPE_CHECKING:
    from approver_gui.flows.setup.people_change import Step

_FOLDER = "~/.local/share/approver-gui/executor"


def pin_roster(roster_file: str, to_lock: Sequence[str] = (), hsms: int = 0) -> Instruction:
    update = ["approver-gui", "executor", "update", "--roster", roster_file]
    for name in to_lock:
        update += ["--lock", name]
    if to_lock and hsms:
        update += ["--hsms", str(hsms)]
    remark = say(
        "Compare each new key's words with its approver, then type the user name that the"
        " command asks for. Continue only if the command succeeds."
    )
    return Instruction(say("Pin the roster"), (shlex.join(update),), remark)


def change_share(step: "Step", key: KeyName, reason: Sentence, connect: str) -> Instruction:
    name = step.user.username
    tokens = f"{step.kind.value}-{name}-{key.short}"
    line = (
        f"approver-gui execute --connect {shlex.quote(connect)}"
        f" --as {shlex.quote(step.actor.username)}"
        f" --role crypto-user --{step.kind.value} {name} --key {key.short}"
        f" --reason {shlex.quote(str(reason))}"
        f" --roster {_FOLDER}/roster.json --out-token {tokens}/token.json"
        f" --watch {tokens} --password-fd 3 3< {_FOLDER}/password"
    )
    remark = say("The key's approvers approve the token as usual.")
    return Instruction(step.title, (f"mkdir -p {tokens}", line), remark)


def delete_ssh_key(title: Sentence, person: str) -> Instruction:
    remark = say(
        "If {person} was a coordinator, delete their line from this file. Until then, they can"
        " request tokens and signatures. Also end any other access that they have to the host."
    )
    return Instruction(title, ("cat ~/.ssh/authorized_keys",), remark.put(person=person))
