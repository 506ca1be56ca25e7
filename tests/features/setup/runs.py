# SPDX-License-Identifier: Apache-2.0
"""A harness that answers a ``SetupRunner``'s stops as the people of a set-up would."""

from collections import Counter
from collections.abc import Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from approver_gui.cluster.port import ClusterDescription, HsmDescription, NewCluster, RootOwner
from approver_gui.errors import ApproverError, RefusedError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.flow import SetupFlow, open_setup
from approver_gui.features.setup.host import Host, Layout, host_of
from approver_gui.features.setup.plan import SetupPlan, parse_plan
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.runner import SetupRunner
from approver_gui.features.setup.running.stops import Progress, Stop
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.types import Role
from approver_gui.signing.messages import Secret
from tests.cli.setup_site import DECLINED, InProcessSite, now
from tests.flows.cluster_harness import unknown_outcome
from tests.hsm.approvers import approved, public_pem, signed
from tests.hsm.embedded.owned import fast_certificates
from tests.keys.stand_ins import PASSPHRASE

CLUSTER = "cluster-abc234"
SUBNETS = 'subnets = ["subnet-0123abcd", "subnet-4567abcd"]\n'
DELAY = 12
NOT_NOW = "Cannot do this now"
CHANGES = (
    *("cluster_creation_begun", "hsm_creation_begun", "authority_chosen", "csr_signed"),
    *("initialisation_begun", "activation_begun", "user_creation_begun", "registration_begun"),
    *("quorum_setting_begun", "key_making_begun", "execution_begun"),
)
USER1, USER2, USER3 = (UserConfig(f"user{n}", Role.CRYPTO_USER) for n in (1, 2, 3))


class SlowPlane:
    """A control plane like AWS's for an embedded cluster, which lists new HSMs late."""

    def __init__(self, state: Path) -> None:
        self._embedded = EmbeddedPlane(state, now, fast_certificates)
        self._own_id = self._embedded.clusters()[0].cluster_id
        self.created: list[NewCluster] = []
        self.zones: list[str] = []  # one for each HSM
        self.delay = 0  # the number of queries until the last HSM is active
        self.loses_answer_of = ""
        self.is_degraded = False  # whether the last HSM is
        self.is_joining = False  # whether AWS is adding an HSM that cloudhsm-cli cannot see
        self.is_lagging = False  # whether an activated cluster is still INITIALIZED

    def clusters(self) -> tuple[ClusterDescription, ...]:
        return (self.describe(CLUSTER),) if self.created else ()

    def describe(self, cluster_id: str) -> ClusterDescription:
        described = self._embedded.describe(self._own_id)
        hsms = [replace(h, zone=z) for h, z in zip(described.hsms, self.zones, strict=True)]
        hsms = [replace(hsm, address=f"192.0.2.{11 + n}") for n, hsm in enumerate(hsms)]
        if self.is_lagging and described.state == "ACTIVE":
            described = replace(described, state="INITIALIZED")
        self.delay = max(self.delay - 1, 0)
        if self.delay > DELAY / 2:
            hsms.pop()
        elif self.delay:
            hsms[-1] = replace(hsms[-1], state="CREATE_IN_PROGRESS")
        elif self.is_degraded:
            hsms[-1] = replace(hsms[-1], state="DEGRADED")
        if self.is_joining:
            hsms.append(HsmDescription("hsm-joining", "CREATE_IN_PROGRESS", "zone-a"))
        return replace(
            described,
            cluster_id=cluster_id,
            hsms=tuple(hsms),
            zones=("zone-a", "zone-b"),
            certificates=described.certificates if hsms and hsms[0].state == "ACTIVE" else {},
        )

    def create(self, new_cluster: NewCluster) -> ClusterDescription:
        self.created.append(new_cluster)
        self._answer("create")
        return self.describe(CLUSTER)

    def create_hsm(self, _cluster_id: str, zone: str) -> HsmDescription:
        hsm = self._embedded.create_hsm(self._own_id, zone)
        self.zones.append(zone)
        self.delay = DELAY
        self._answer("create_hsm")
        return hsm

    def initialise(self, _cluster_id: str, signed: bytes, anchor: bytes) -> None:
        self._embedded.initialise(self._own_id, signed, anchor)

    def roots(self, _cluster_id: str) -> Mapping[RootOwner, bytes]:
        return self._embedded.roots(self._own_id)

    def _answer(self, request: str) -> None:
        if self.loses_answer_of == request:
            self.loses_answer_of = ""
            raise unknown_outcome()


def move_to_aws(site: InProcessSite, settings: str = SUBNETS) -> SlowPlane:
    """Change a site's plan so that it reaches the embedded cluster as if it were at AWS."""
    plane = SlowPlane(site.state)
    site.aws = lambda _choice: plane
    site.edit_plan(
        ('plane = "embedded"\n', f'plane = "aws"\nregion = "eu-central-1"\n{settings}'),
        ("embedded:bare.cluster", "local:tool=/nowhere/cloudhsm-cli"),
    )
    return plane


def password_of(username: str) -> Secret:
    return Secret(f"password of {username}")


def texts(error: ApproverError) -> tuple[str, ...]:
    return str(error.title), str(error.detail), str(error.hint)


@contextmanager
def refusing(*expected: str):
    """Expect a RefusedError with exactly this title, detail and hint."""
    with pytest.raises(RefusedError) as caught:
        yield
    assert texts(caught.value) == expected


class Run:
    """An embedded cluster without HSMs, a plan for it and a runner."""

    def __init__(self, folder: Path, admins: tuple[str, ...] = (), *, at_aws=False) -> None:
        self.skipped = timedelta()
        self.layout: Layout | None = None  # replaces the embedded cluster's host
        Cluster.create(folder / "bare.cluster", hsms=0, foundry=fast_certificates)
        self.site = site = InProcessSite(folder, admins, "admins = 2\n" if admins else DECLINED)
        site.clock = self.clock
        site.write_plan(has_roots=False)
        site.edit_plan(("use = 2\n", 'use = 2\nkind = "ec-secp256r1"\n'))
        self.plane = move_to_aws(site) if at_aws else None
        self.plan = parse_plan(site.plan.read_bytes(), site.plan)
        self.drive, self.backups = folder / "drive", folder / "backups"
        self.drive.mkdir()
        self.backups.mkdir()
        self.runner = self.new_runner()

    def clock(self) -> datetime:
        return now() + self.skipped

    def new_runner(self) -> SetupRunner:
        dependencies, target = self.site.context().dependencies, self.plan.target
        host = partial(host_of, Embedded(self.site.state))
        if self.layout:
            host = partial(Host, self.layout)
        flow = SetupFlow(target, replace(open_setup(target, dependencies).services, host=host))
        runner = SetupRunner(self.plan, dependencies, self.save_plan, flow=flow)
        runner.use_folder(self.drive)
        return runner

    def save_plan(self, plan: SetupPlan) -> None:
        self.plan = plan

    def restart(self, **changes: object) -> None:
        """Replace the runner without letting it remove its files, as after a crash."""
        self.runner.cancel_token()
        self.plan = replace(self.plan, **changes)
        self.runner = self.new_runner()

    def changes(self) -> dict[str, int]:
        return dict(Counter(event for event in self.site.event_names() if event in CHANGES))

    def until(self, kind: type, **fields: object) -> Progress:
        """Answer every stop before the first one of this kind with these fields."""
        for _ in range(80):
            progress = self.runner.run()
            stop = progress.stop
            if isinstance(stop, kind) and all(getattr(stop, n) == v for n, v in fields.items()):
                return progress
            self.answer(stop)
        raise AssertionError(f"the run never reached {kind.__name__}")

    def sign(self, stop: stops.RegistrationStop | stops.ApprovalsStop, *names: str) -> None:
        token = stop.token.saved.path.read_bytes()
        for name in names:
            if isinstance(stop, stops.RegistrationStop):
                (self.drive / f"{name}.pem").write_bytes(public_pem(name))
                reply = signed(token, name)
            else:
                reply = approved(token, name, role=stop.approvers[0].role.value)
            (self.drive / f"{name}-{stop.token.digest.hex()[:8]}.json").write_bytes(reply)

    def answer(self, stop: Stop | None) -> None:  # noqa: PLR0912 -- one for each stop
        runner = self.runner
        match stop:
            case stops.PassphraseStop():
                runner.cluster.give_passphrase(Secret(PASSPHRASE))
            case stops.BackupStop(needs_passphrase=is_needed):
                runner.cluster.back_up(self.backups, Secret(PASSPHRASE) if is_needed else None)
            case stops.RecoveryCodeStop(code=code):
                runner.cluster.confirm_backup(code.reveal().decode())
            case stops.PasswordStop(user):
                runner.give_password(password_of(user.username))
            case stops.VisitStop(user, needs_password=is_needed):
                runner.begin_visit(password_of(user.username) if is_needed else None)
            case stops.RegistrationStop(user):
                self.sign(stop, user.username)
                assert runner.poll().stop.key_fingerprint
                runner.register_key()
            case stops.ApprovalsStop(approvers=approvers):
                self.sign(stop, *(user.username for user in approvers[:2]))
                runner.poll()
            case stops.UnknownRootStop(certificate=certificate):
                runner.cluster.confirm_root(certificate.fingerprint.hex())
            case stops.InitialiseStop(cluster_id):
                runner.cluster.initialise(cluster_id)
            case stops.HostStop():
                runner.cluster.prepare_host()
            case stops.RaiseQuorumStop():
                runner.raise_quorum()
            case stops.KeyStop():
                runner.generate_key()
            case stops.WaitingStop():
                pass
            case stops.FailureStop(error=error):
                raise error
            case _:
                raise AssertionError(stop)
