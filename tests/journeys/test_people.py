# SPDX-License-Identifier: Apache-2.0
"""A team of three replaces one person in the real windows, then signs with the newcomer.

Clicks and passwords are counted on the coordinator's computer; see ``window_user``.
"""

import re
from contextlib import closing

import pytest

from approver_gui.flows.ceremony.ceremony import Executed
from approver_gui.hsm.embedded.cluster import Cluster
from tests.journeys.setup_driver import SetupJourney, words_in
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.findings import rows

FINISHED = "The change is complete"


class PeopleJourney(SetupJourney):
    """A finished set-up, after which dana replaces robin."""

    expected_warnings = (
        f"{SetupJourney.expected_warnings}|service code 6, which is undocumented"
        "|LOOSENS the approval policy of rehearsal: dana can now approve"
    )

    def set_up(self) -> None:
        self.open()
        self.plan()
        self.start()
        self.finish()
        self.own = Effort()
        self.user = WindowUser(self.coordinator, self.own, by_keyboard=False)
        self._answers["Read the warnings"] = lambda: self.user.click("Continue anyway")
        self._answers[r"^Approvals: (\d) of \d\n(.*)$"] = self._collect_for_change

    @property
    def page(self):
        return self.coordinator.window.controller.people

    def start_replacement(self) -> None:
        self.user.choose_from_menu("People")
        self.page.table.selectRow([row[1] for row in rows(self.page.rows)].index("robin"))
        self.own.clicks.append("robin")
        self.user.click("Replace person")
        self.user.type("Newcomer's HSM user name", "dana")
        self.user.click("Start")

    def _collect_for_change(self, count: str, _title: str) -> None:
        before = words_in(self.user), count
        self._approve(("alex", "casey")[int(count)])

        def shown() -> tuple[tuple[str, ...], str | None]:
            match = re.search(r"Approvals: (\d)", self.user.text)
            return words_in(self.user), match and match[1]

        self.user.wait(lambda: shown() != before, "an approval")

    def sign(self) -> None:
        user = self.user
        user.choose_from_menu("Requests")
        user.select("User", "casey")
        user.type("Password", self.password("casey"))
        user.click("Log in")
        (path := self.folder / "payment.json").write_bytes(b'{"pay": "120.00 EUR"}')
        user.click_and_choose("Choose files", path)
        user.select("Key", "payments-key")  # It has another purpose.
        user.click("Request token")
        user.click(f"Copy to {self.tokens.name}")
        for name in ("alex", "dana"):
            self._approve(name)
        user.click("Sign with payments-key")


@pytest.fixture
def team(qtbot, tmp_path):
    with closing(PeopleJourney(qtbot, tmp_path)) as journey:
        journey.set_up()
        yield journey


@pytest.mark.long
def test_team_replaces_a_person_and_signs_with_the_newcomer(team):
    team.start_replacement()
    team.run_until(FINISHED)
    team.user.click("Finish$")
    replacement = team.own.counts
    statuses = {row[1]: row[0] for row in rows(team.page.rows)}
    team.sign()

    assert "robin" not in statuses
    assert statuses["dana"] == "can approve"
    (ceremony,) = team.coordinator.context.state.ceremonies
    assert isinstance(ceremony.stage, Executed)
    assert {vote.voter.username for vote in ceremony.tally.votes} == {"alex", "dana"}
    assert (replacement, team.own.counts) == ((10, 4), (20, 5)), team.own
    team.check_export()


@pytest.mark.long
def test_paused_replacement_continues_after_a_restart(team):
    team.start_replacement()
    team.run_until(r"Approvals: 1 of 2")
    team.user.click("Pause")
    team.user.read("The change is paused")
    before = team.events()

    team.coordinator.kill(team.tokens)
    team.clock.move(seconds=30)
    team.coordinator.open_window()
    team.user.read("Unfinished change: Replace robin with dana")
    team.user.click("Show people")
    team.user.read("Unfinished change: Replace robin with dana")
    assert team.user.text.count("Unfinished change") == 1
    team.user.read("Policy number 1")
    assert {"robin", "dana"} <= {row[1] for row in rows(team.page.rows)}
    team.user.click("Continue the change")
    team.run_until("7 days")
    team.run_until(FINISHED)
    team.user.click("Finish$")

    assert "registration_done" not in team.events() - before
    assert "Unfinished change" not in team.user.text
    team.user.read("Policy number 2")
    statuses = {row[1]: row[0] for row in rows(team.page.rows)}
    assert (statuses["dana"], "robin" in statuses) == ("key in roster", False)
    with Cluster.open(team.stored_plan().target.connection.state_file) as cluster:
        status = cluster.status()
    (key,) = (key for key in status.keys if key.key_class == "private-key")
    assert sorted(key.shared_with) == ["alex", "dana"]
    assert "robin" not in {account.username for account in status.accounts}


class DamagedSignatureJourney(SetupJourney):
    """A set-up in which a truncated signature is returned before each approval."""

    warnings = 0

    def _approve(self, name: str) -> tuple[str, ...]:
        if "Approvals:" in self.user.text:
            (damaged := self.tokens / "signature.bin").write_bytes(b"\xff" * 200)
            self.user.read("signature.bin: This file looks like a damaged signature")
            self.warnings += 1
            damaged.unlink()
        return super()._approve(name)


@pytest.mark.long
def test_setup_warns_about_a_damaged_signature_in_its_folder(qtbot, tmp_path):
    with closing(DamagedSignatureJourney(qtbot, tmp_path)) as journey:
        journey.open()
        journey.plan()
        journey.start()
        journey.finish()
        assert journey.warnings
