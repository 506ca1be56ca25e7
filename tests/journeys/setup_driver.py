# SPDX-License-Identifier: Apache-2.0
"""The people who set up a cluster, each at their own real window."""

import re
import zlib
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from pathlib import Path

from PySide6.QtWidgets import QAbstractButton, QComboBox, QLineEdit
from pytestqt.qtbot import QtBot

from approver_gui.cluster.port import RootOwner
from approver_gui.features.evidence.audit_export import export_period, verify_export
from approver_gui.features.evidence.period import ExportPeriod
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.flows.approving.record import records_of
from approver_gui.hsm.embedded.cluster import Cluster, Status
from approver_gui.keys.team.roster import parse as parse_roster
from approver_gui.tokens.voters import Policy
from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.coordinator.fields import Fingerprint
from tests.features.setup.cluster.aws_stand_in import REGION
from tests.hsm.approvers import public_pem
from tests.journeys.setup_computers import CoordinatorComputer, approver_computer
from tests.journeys.simulated_aws import SUBNETS, SimulatedAws
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import PASSPHRASE, Clock
from tests.ui.stage import Stage

USERS = ("casey", "alex", "robin")
"""The crypto users. The first one owns the key."""
FINISHED, PAUSED = "Set-up is complete", "The set-up is paused"
CA = "issuing CA"
COUNT = r"^(\d) of \d approvals$"
MOST_STOPS = 200


class SetupJourney:
    """A set-up that starts with an empty home folder. The approval keys already exist."""

    expected_warnings = "already approved this request"  # on an approver's computer

    def __init__(
        self, bot: QtBot, folder: Path, *, by_keyboard: bool = False, clock: Clock | None = None
    ) -> None:
        self._bot, self.folder, self._by_keyboard = bot, folder, by_keyboard
        self.clock, self.effort = clock or Clock(), Effort()
        self.tokens, self.backup = folder / "media/APPROVALS", folder / "media/CA-BACKUP"
        for directory in (self.tokens, self.backup, folder / "coordinator"):
            directory.mkdir(parents=True)
        self.coordinator = CoordinatorComputer(bot, folder / "coordinator", self.clock)
        self.coordinator.drives = [self.tokens]
        self.user = self.user_of(self.coordinator)
        self.admins, self.users = ["admin"], list(USERS)
        self.known_passwords: dict[str, str] = {}  # set before the journey, by user name
        self.approvers: dict[str, Stage] = {}
        self._number = zlib.crc32(bytes(folder))
        self._answers: dict[str, Callable[..., None]] = {
            PAUSED: lambda: self.user.click("Continue the set-up"),
            r"(AWS is (?:creating the first|adding an) HSM)": self._wait_for_aws,
            r"Is the (AWS|manufacturer's) root certificate genuine": self._confirm_root,
            r"Choose a passphrase for the issuing CA": self._create_ca,
            r"Enter the issuing CA's passphrase": self._unlock_ca,
            r"Back up the issuing CA\n(?:Needs you\n)?This cluster": self._back_up,
            r"Write down the recovery code": self._confirm_code,
            r"Initialise (\S+) permanently": self._initialise,
            r"^HSM address$": lambda: self.user.click("Run these commands"),
            r"(\w+), (choose|enter) your password\n.*": self._give_password,
            r"(\w+), register your approval key": self._save_token,
            r"(\w+), sign the token": self._sign_registration,
            r"(\w+), compare the words": self._register,
            r"Raise the admin quorum$": lambda: self.user.click("Raise the admin quorum to"),
            rf"^Approve the (admin quorum|test signature)$(?s:.*){COUNT}": self._collect,
            r"Confirm the key's quorum values": lambda: self.user.click("Generate key"),
        }
        self._key_words: dict[str, tuple[str, ...]] = {}

    def close(self) -> None:
        self.coordinator.close()
        for computer in self.approvers.values():
            computer.close()

    def user_of(self, computer: CoordinatorComputer | Stage) -> WindowUser:
        return WindowUser(computer, self.effort, by_keyboard=self._by_keyboard)

    # --- Secrets ---

    def password(self, name: str) -> str:
        """Return a user's password or the CA's passphrase. The journey keeps no copy."""
        return self.known_passwords.get(name) or f"{name[:6]} Orbit-{self._number} lamp"

    @property
    def password_pattern(self) -> str:
        """A regular expression that matches every password, but not itself."""
        return rf"Orbit[-]{self._number}"

    # --- The Plan page ---

    def open(self) -> None:
        self.coordinator.open_window()
        self.user.click("Set up a (new )?cluster")

    def restart(self) -> None:
        """Kill the coordinator's window, and open the set-up again a little later."""
        self.coordinator.kill(self.tokens, self.backup)
        self.clock.move(seconds=30)
        self.open()

    def plan(self, admins: Sequence[str] = ()) -> None:
        """Add the people and choose the key's purpose."""
        self.admins += admins
        for label, names in (("Add an admin", admins), ("Add a crypto user", self.users)):
            if names:
                self.user.click(label)
            for name in names:
                self.user.type(label, name, enter=True)
        self.user.select("Purpose", "Payment files")

    def plan_new_aws_cluster(self, aws: SimulatedAws) -> None:
        user, self.coordinator.aws = self.user, aws
        user.click("New AWS cluster")
        user.type("Region", REGION)
        if not user.controls(QLineEdit, "Subnets"):
            user.click("AWS and host settings")
        user.type("Subnets", ", ".join(SUBNETS.values()))
        user.type("Path to cloudhsm-cli", str(aws.tool))
        user.click_and_choose("Choose: AWS's root", aws.root_file(RootOwner.AWS))
        user.click_and_choose(
            "Choose: The manufacturer's", aws.root_file(RootOwner.MANUFACTURER)
        )

    def start(self) -> None:
        self.user.click(r"Start( with \d warnings?)?\.\.\.")
        self.user.click("Start$")

    # --- The Progress page ---

    def stops(self, last: str = FINISHED) -> Iterator[str]:
        """Yield the title of each stop, and answer the stop afterwards, up to a last one.

        If the caller changes the window's state, the stop that is then shown is answered.
        """
        for _ in range(MOST_STOPS):
            match = self._stop(last)
            yield re.sub(r"(?s)\n.*\n", "\n", match[0])  # without the words of each token
            match = self._stop(last)
            if match.re.pattern == last:
                return
            self._answers[match.re.pattern](*match.groups())
        raise AssertionError(f"The set-up does not advance:\n{self.user.text}")

    def run_until(self, last: str = FINISHED) -> list[str]:
        return list(self.stops(last))

    def check_export(self) -> None:
        """Assert that the coordinator's export verifies, and that every receipt is complete."""
        out, period = self.folder / "export", ExportPeriod(date(2000, 1, 1), date(2999, 1, 1))
        export_period(self.coordinator.places, period, out, self.clock)
        result = verify_export(out)
        assert (result.damage, result.unproven) == ((), ())
        assert result.receipts == len([*out.glob("receipts/*")]) > 0
        assert "signed sheets" not in " ".join(map(str, result.warnings))

    def finish(self) -> None:
        self.run_until(FINISHED)
        self.user.click("Finish$")

    def _stop(self, last: str) -> re.Match[str]:
        def poll() -> re.Match[str] | None:
            text = self.user.text
            assert "The set-up has stopped" not in text, text
            matches = (re.search(title, text, re.MULTILINE) for title in (last, *self._answers))
            return next(filter(None, matches), None)

        return self.user.wait(poll, "a known stop")

    def _wait_for_aws(self, title: str) -> None:
        self.coordinator.aws.finish_work()
        self.user.wait(lambda: title not in self.user.text, "that AWS has finished")

    def _confirm_root(self, owner: str) -> None:
        root = RootOwner.AWS if owner == "AWS" else RootOwner.MANUFACTURER
        self.user.type("Fingerprint from the other", self.coordinator.aws.fingerprint(root))
        self.user.click("Trust this root")

    def _create_ca(self) -> None:
        for label in ("New passphrase", "Repeat"):
            self.user.type(label, self.password(CA))
        self.user.click("Create CA")

    def _unlock_ca(self) -> None:
        self.user.type("CA passphrase", self.password(CA))
        self.user.click("Sign the CSR with")

    def _back_up(self) -> None:
        self.coordinator.drives = [self.backup]
        if self.user.controls(QLineEdit, "CA passphrase"):
            self.user.type("CA passphrase", self.password(CA))
        self.user.click(f"Back up to {self.backup.name}")

    def _confirm_code(self) -> None:
        self.recovery_code = self.user.read(r"^\w{5}(- ?\w{5}){5}$")[0].replace(" ", "")
        self.user.type("Type the code", self.recovery_code)
        self.user.click("I have written it down")
        self.coordinator.drives = [self.tokens]

    def _initialise(self, cluster_id: str) -> None:
        self.user.type("Type the cluster ID", cluster_id)
        self.user.click("Initialise the cluster")

    def _give_password(self, name: str, verb: str) -> None:
        labels = ("New password for", "Repeat") if verb == "choose" else ("Password for",)
        for label in labels:
            self.user.type(label, self.password(name))
        assert len(self.user.controls(QLineEdit)) == len(labels)  # one person at a time
        if self.user.controls(QAbstractButton, "Choose a drive or folder"):
            self.user.read(f"The token will be saved to {self.tokens.name}")
        self.user.click(f"Activate the cluster|Continue$|Create {name}|Save the token")

    def _save_token(self, _name: str) -> None:
        self.user.read(f"The token will be saved to {self.tokens.name}")
        self.user.click("Save the token")

    def _sign_registration(self, name: str) -> None:
        self._key_words[name] = self._approve(name)
        self.user.read(f"{name}, compare the words")

    def _register(self, name: str) -> None:
        assert words_in(self.user) == self._key_words[name]
        self.user.click("Register key")

    def _collect(self, subject: str, count: str) -> None:
        names = self.admins if subject == "admin quorum" else self.users[1:]
        self._approve_and_wait(names[int(count)], count)

    def _approve_and_wait(self, name: str, count: str) -> None:
        """Have a person approve, and wait for another count or another token."""
        before = words_in(self.user), count
        self._approve(name)

        def shown() -> tuple[tuple[str, ...], str | None]:
            match = re.search(COUNT, self.user.text, re.MULTILINE)
            return words_in(self.user), match and match[1]

        self.user.wait(lambda: shown() != before, "an approval")

    # --- An approver's computer ---

    def _approve(self, name: str) -> tuple[str, ...]:
        """Take the drive to an approver, who approves the token and brings the drive back.

        Returns the words that the approver's window shows afterwards.
        """
        if name not in self.approvers:
            self.approvers[name] = approver_computer(
                self._bot, self.folder / name, name, self.clock
            )
        computer = self.approvers[name]
        approver, computer.drives = self.user_of(computer), [self.tokens]
        approver.find(QAbstractButton, "Review|Confirm")
        assert len(approver.controls(QAbstractButton, "Review|Confirm")) == 1, approver.text
        is_renewed = bool(approver.controls(QAbstractButton, "Confirm"))
        approver.click("Review|Confirm")
        approver.find(QAbstractButton, "Approve|I have approved this before")
        assert words_in(approver) == words_in(self.user)
        if is_renewed:
            approver.click("I have approved this before")
        elif re.search(self.expected_warnings, approver.text):
            approver.click("Approve with warning")
        else:
            approver.click(r"Approve\.\.\.")
        if approver.controls(QAbstractButton, "I compared the words of the new key"):
            approver.click("I compared the words of the new key")
        if approver.controls(QLineEdit, "Reason for approving"):
            approver.type("Reason for approving", "The set-up replaced the first token")
        approver.type("Passphrase for key", PASSPHRASE)
        if approver.controls(QLineEdit, "HSM user name"):  # only for a key's first signature
            approver.type("HSM user name", name)
        if approver.controls(QComboBox, "HSM user role"):
            approver.select("HSM user role", "admin" if name in self.admins else "crypto-user")
        approver.click("Approve( with warning)?$")
        approver.read(r"Approval saved|^Signed\. Send")
        words = words_in(approver)
        approver.click("Done")
        computer.drives = []
        approver.wait(
            lambda: "No drive or folder" in approver.text, "that the drive was removed"
        )
        return words

    def wait_for_matched_receipts(self) -> None:
        """Take the drive to each approver, and wait until no approval lacks its receipt."""
        for computer in self.approvers.values():
            computer.drives, journal = [self.tokens], computer.context.journal
            self.user_of(computer).wait(
                lambda journal=journal: not records_of(journal).pending(),
                "that the receipts were matched",
            )

    # --- Inspection ---

    def events(self) -> Counter[str]:
        return Counter(entry.event for entry in self.coordinator.entries())

    def stored_plan(self) -> SetupPlan:
        return PlanStore(self.coordinator.places).load()

    def policy(self) -> Policy:
        (file,) = self.coordinator.places.data.glob("rosters/*.json")
        return parse_roster(file.read_bytes()).policy

    def csr_key_words(self) -> str:
        """Read the words of the CSR's key aloud, as over the telephone."""
        (shown,) = self.user.controls(Fingerprint)
        return shown.digest.accessibleName()

    def check_result(
        self, label: str = "payments-key", registered: Sequence[str] | None = None
    ) -> Status:
        """Check the cluster's own state and the test signature, and return that state."""
        aws, connection = self.coordinator.aws, self.stored_plan().target.connection
        with Cluster.open(aws.state_file if aws else connection.state_file) as cluster:
            status = cluster.status()
        keys = {account.username: account.quorum_key for account in status.accounts}
        for name in registered or self.users:
            assert keys[name] == public_pem(name)
        (key,) = (key for key in status.keys if key.key_class == "private-key")
        assert (key.label, key.owner) == (label, self.users[0])
        assert sorted(key.shared_with) == sorted(self.users[1:])
        assert (key.use_quorum, key.manage_quorum, len(key.on)) == (2, 2, 2)
        assert dict(key.attributes)["extractable"] == "false"
        executions = (
            entry for entry in self.coordinator.entries() if entry.event == "execution_done"
        )
        assert [
            entry.facts["verified"] for entry in executions if label in entry.text("result")
        ] == [True]
        return status


def words_in(user: WindowUser) -> tuple[str, ...]:
    """Return the comparison words that a window shows, or an empty tuple."""
    return next((phrase.words for phrase in user.controls(ComparisonPhrase)), ())


def files_with(pattern: str, folder: Path) -> list[Path]:
    files = filter(Path.is_file, folder.rglob("*"))
    return [path for path in files if re.search(pattern.encode(), path.read_bytes())]
