# SPDX-License-Identifier: Apache-2.0
"""The commands that a change of people asks someone to run on the executor's host."""

import shlex
from collections.abc import Sequence

from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.setup.by_hand import Instruction
from approver_gui.flows.setup.stops import ChangeStep
from approver_gui.text import Sentence, say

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


def change_share(
    kind: ChangeStep, name: str, key: KeyName, *, owner: str, reason: Sentence, connect: str
) -> tuple[tuple[str, ...], Sentence]:
    """Return the commands that share or unshare a key, and a remark about them."""
    tokens = f"{kind.value}-{name}-{key.short}"
    line = (
        f"approver-gui execute --connect {shlex.quote(connect)}"
        f" --as {shlex.quote(owner)}"
        f" --role crypto-user --{kind.value} {name} --key {key.short}"
        f" --reason {shlex.quote(str(reason))}"
        f" --roster {_FOLDER}/roster.json --out-token {tokens}/token.json"
        f" --watch {tokens} --password-fd 3 3< {_FOLDER}/password"
    )
    return (f"mkdir -p {tokens}", line), say("The key's approvers approve the token as usual.")


def delete_ssh_key(title: Sentence, person: str) -> Instruction:
    remark = say(
        "If {person} was a coordinator, delete their line from this file. Until then, they can"
        " request tokens and signatures. Also end any other access that they have to the host."
    )
    return Instruction(title, ("cat ~/.ssh/authorized_keys",), remark.put(person=person))
