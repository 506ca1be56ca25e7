# SPDX-License-Identifier: Apache-2.0
"""Test driver for replacing a person, with everyone at their own real window."""

from tests.journeys.setup_driver import COUNT, SetupJourney
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.findings import rows

CHANGE_COMPLETE = "The change is complete"


class PeopleJourney(SetupJourney):
    """A finished set-up, after which dana replaces robin."""

    expected_warnings = (
        f"{SetupJourney.expected_warnings}|service code 6, which is undocumented"
        "|replaces a key in the policy of rehearsal: dana can now approve"
    )

    def set_up(self) -> None:
        self.open()
        self.plan()
        self.start()
        self.finish()
        self.own = Effort()
        self.user = WindowUser(self.coordinator, self.own, by_keyboard=False)
        self._answers["Read the warnings"] = lambda: self.user.click("Continue anyway")
        self._answers[COUNT] = self._collect_for_change

    @property
    def page(self):
        return self.coordinator.window.controller.team

    def start_replacement(self) -> None:
        self.user.choose_from_menu("Team")
        self.page.table.selectRow([row[1] for row in rows(self.page.rows)].index("robin"))
        self.own.clicks.append("robin")
        self.user.click("Replace person")
        self.user.type("Newcomer's HSM user name", "dana")
        self.user.click("Start")

    def _collect_for_change(self, count: str) -> None:
        self._approve_and_wait(("alex", "casey")[int(count)], count)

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
        user.read("is saved in")
        for name in ("alex", "dana"):
            self._approve(name)
        user.click("Sign with payments-key")
