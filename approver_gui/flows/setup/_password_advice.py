# SPDX-License-Identifier: Apache-2.0
"""The advice to change the passwords that were entered on this computer during a set-up."""

from collections.abc import Iterable

from approver_gui.flows.setup.config import FIRST_ADMIN, UserConfig
from approver_gui.flows.setup.plan import SetupPlan
from approver_gui.flows.setup.steps import listed
from approver_gui.hsm.types import Role
from approver_gui.journal import Act, Entry, Task, TaskOutcome, task_of
from approver_gui.text import Sentence, say


def password_advice(plan: SetupPlan, entries: Iterable[Entry]) -> Sentence | None:
    """Return the advice if a quorum has entered its passwords here, otherwise None."""
    config = plan.wishes
    entered = _entered_passwords(entries)
    admins = [user for user in config.admins if user.ident in entered]
    approvers = [
        user
        for user in config.crypto_users
        if user in config.to_register and user.ident in entered
    ]
    if plan.has_executor:  # It replaces their passwords.
        approvers = []
    has_key_quorum = config.key is not None and 0 < config.key.use <= len(approvers)
    has_admin_quorum = 0 < (config.admin_quorum or 0) <= len(admins)
    if not (has_key_quorum or has_admin_quorum):
        return None
    message = say(
        "The HSM passwords of {users} were entered on this computer, and together they are a"
        " quorum. Have each person change theirs on another computer. No quorum may use the"
        " same computer."
    )
    if plan.target.is_rehearsal:
        message = say(
            "On a real cluster, {users} would now each change their HSM password on another"
            " computer, and no quorum would use the same computer."
        )
    return message.put(users=listed(dict.fromkeys(it.username for it in (*admins, *approvers))))


def _entered_passwords(entries: Iterable[Entry]) -> set[str]:
    """Return the users, as ``role/username``, who entered a password in the latest set-up.

    A set-up ends with its key, so a later step starts another one.
    """
    users: set[str] = set()
    has_ended = False
    for entry in entries:
        user = f"{entry.text('role')}/{entry.text('username').lower()}"
        match task_of(entry.act) or entry.act:
            case Task.ACTIVATION, TaskOutcome.BEGUN:
                users.add(UserConfig(FIRST_ADMIN, Role.ADMIN).ident)
            case Task.USER_CREATION | Task.REGISTRATION | Task.KEY_MAKING, TaskOutcome.BEGUN:
                if has_ended:
                    users.clear()
                has_ended = False
                users.add(user)
            case Task.KEY_MAKING, TaskOutcome.DONE:
                has_ended = True
            case Act.LOGGED_IN if not has_ended:
                users.add(user)
            case _:
                pass
    return users
