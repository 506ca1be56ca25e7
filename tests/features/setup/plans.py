# SPDX-License-Identifier: Apache-2.0
"""Drafts, random plans and ports for the tests of set-up plans."""

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from random import Random

from approver_gui.cluster.port import RootOwner
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.plan import (
    PURPOSES,
    AuthorityConfig,
    HostConfig,
    SetupPlan,
    TrustedRootConfig,
)
from approver_gui.features.setup.planning.draft import ClusterLocation, PlanDraft, new_draft
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster.cluster_connection import TOOL, Embedded, Local, OverSsh
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import (
    AwsChoice,
    ByHandChoice,
    EmbeddedChoice,
    SetupTarget,
)
from approver_gui.hsm.types import Role
from approver_gui.keys.algorithms import ClusterMode
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders
from tests.features.setup.harness import SetupHarness
from tests.keys.stand_ins import FAST_ARGON2

NOW = datetime(2026, 3, 14, 12, tzinfo=UTC)
_PIECES = (
    *("a", "Z", "7", " ", '"', "'", '"""', "\\", "\\n", "#", "=", "[key]", "{x}", "$x", ".."),
    *("\xe4", "\xa0", "\x85", "\u2028", "\u201c", "\u202e", "\ufeff", "\U0001f511", "e\u0301"),
)


def a_draft(folder: Path, users: int = 3, admins: int = 1, **values: object) -> PlanDraft:
    draft = new_draft(AppFolders.under(folder / "home"), NOW)
    for number in range(2, admins + 1):
        draft = draft.with_person(f"admin{number}", Role.ADMIN)
    for number in range(1, users + 1):
        draft = draft.with_person(f"user{number}", Role.CRYPTO_USER)
    return replace(draft, **values)


def an_aws_draft(folder: Path, **values: object) -> PlanDraft:
    where = {
        "where": ClusterLocation.NEW_AWS,
        "region": "eu-central-1",
        "subnets": "subnet-1, subnet-2",
    }
    return a_draft(folder, **(where | values))


def dependencies_of(harness: SetupHarness, aws=None) -> SetupDependencies:
    def store(folder):
        return KeyStore(folder, lambda: harness.keyring, harness.clock, FAST_ARGON2, AUTHORITY)

    return SetupDependencies(
        harness.places, harness.clock, lambda _: harness.connect(), store, aws
    )


def random_plan(dice: Random, folder: Path) -> SetupPlan:
    """Return a valid plan with awkward text, and with paths inside and outside a folder."""

    def maybe(value, otherwise=None):
        return dice.choice((value, otherwise))

    def text():
        pieces = [*dice.choices(_PIECES, k=dice.randrange(6)), "x"]
        dice.shuffle(pieces)
        return "".join(pieces)

    def path():
        return dice.choice((folder, folder.parent, folder / "..", folder / text())) / text()

    tool, cluster = maybe(f"/{text()}/cli", TOOL), maybe("cluster-abc234")
    connection = maybe(Local(tool, cluster), OverSsh(("ssh", "sam@bastion"), tool, cluster))
    new = AwsChoice("eu-central-1", "", maybe("work", ""))
    plane = dice.choice(
        (
            EmbeddedChoice(),
            new,
            replace(new, cluster_id="cluster-abc234"),
            ByHandChoice("cluster-abc234", maybe("us-east-1", "")),
        )
    )
    is_embedded = isinstance(plane, EmbeddedChoice)
    names = [f"user{number}" for number in range(dice.randint(3, 6))]
    users = [UserConfig(name, Role.CRYPTO_USER) for name in names]
    users += [UserConfig(name, Role.ADMIN) for name in maybe(("sam", "admin"), ("sam",))]
    dice.shuffle(users)
    owner, *others = dice.sample(names, 3)
    manage, use = dice.choice(((0, 0), (2, 2), (3, 2), (2, 3)))
    label = "".join(filter(str.isprintable, text()))
    kind, destroyable = dice.choice(list(KeyKind)), dice.choice([True, False, None])
    key = NewKeyConfig(owner, label, kind, tuple(others), manage, use, destroyable)
    subject = text(), maybe(text(), ""), maybe("DE", "")
    roots = (
        TrustedRootConfig(RootOwner.MANUFACTURER, maybe(path()), dice.randbytes(32)),
        TrustedRootConfig(RootOwner.AWS, path()),
    )
    host = HostConfig(prefix=maybe(("sudo", text()), ()), address=maybe("10.0.0.7", ""))
    has_subnets = plane == new or (isinstance(plane, AwsChoice) and maybe(True))
    return SetupPlan(
        SetupTarget(plane, Embedded(path()) if is_embedded else connection),
        ClusterConfig(tuple(users), *maybe((2, ""), (None, text())), key),
        maybe(
            AuthorityConfig(text(), *subject, dice.randint(9, 11), maybe(True, False)),
            AuthorityConfig("", "", certificate=path(), signed=path()),
        ),
        maybe(path(), folder / "registrations"),
        path() if isinstance(plane, ByHandChoice) else None,
        maybe({owner: text()}, {}) if is_embedded else {},
        maybe({"C7": text(), "C12": text()}, {}),
        roots[: dice.randrange(3)],
        maybe(HostConfig(skip=True), HostConfig() if is_embedded else host),
        rehearse=maybe(True, False),
        requires_sheet=bool(use and maybe(True)),
        hsms=dice.choice((1, 2, 3)) if plane == new else dice.choice((None, 1, 2, 28)),
        subnets=("subnet-0a1b2c3d", "subnet-4e5f6a7b") if has_subnets else (),
        mode=dice.choice(list(ClusterMode)),
        purpose=dice.choice((None, *PURPOSES)),
        rejection_blocks=bool(use and maybe(True)),
    )
