# SPDX-License-Identifier: Apache-2.0
"""The first lesson on the embedded cluster, from a token's issue to its refused second use."""

from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.practice.cluster_session import ClusterPracticeSession
from approver_gui.features.practice.first_lesson import FirstLesson, FirstLessonStage
from approver_gui.features.practice.samples import SampleFile
from approver_gui.flows.ceremony.model import Ceremony, Executed, ReadyToExecute
from approver_gui.hsm.refusals import Refusal
from approver_gui.text import say
from approver_gui.tokens.approval_count import merged
from approver_gui.tokens.codec import dump

LESSON_FILE = SampleFile("hello.txt", b"Hello, quorum.\n")
_QUORUM_REFUSALS = Refusal.QUORUM_NEEDED, Refusal.QUORUM_FAILED, Refusal.TOKEN_USED_OR_FOREIGN


class ClusterLesson(FirstLesson):
    """The lesson with both roles. Use it only from the thread of the coordinator's flow."""

    session: ClusterPracticeSession

    def __init__(self, session: ClusterPracticeSession) -> None:
        super().__init__(session)
        self.ceremony_id = ""
        self.refusals: tuple[str, ...] = ()  # the cluster's messages
        self._is_handed_in = False
        self._used_token = b""
        self._stage_after_signing: FirstLessonStage | None = None

    def hand_in(self) -> None:
        """Give the user's approval to the coordinator."""
        self._add(*self.session.replies_in(self.token_path.parent))
        self._is_handed_in = True

    def add_colleague(self) -> None:
        self._add(self._signature_of(self.session.colleagues[0]))

    def sign_without_token(self) -> None:
        self._expect_refusal(None)
        self._stage_after_signing = FirstLessonStage.REFUSED_WITHOUT_TOKEN

    def reuse_token(self) -> None:
        self._expect_refusal(self._used_token)
        self._stage_after_signing = FirstLessonStage.REFUSED_USED_TOKEN

    def continue_to_log(self) -> None:
        self._stage_after_signing = FirstLessonStage.AUDIT_LOG

    def stage(self) -> FirstLessonStage:
        ceremony = self._ceremony()
        if ceremony and isinstance(ceremony.stage, Executed) and not self._used_token:
            self._used_token = dump(merged(ceremony.tally, at_most_needed=True))
            self._stage_after_signing = FirstLessonStage.SIGNED
        if self._stage_after_signing:
            return self._stage_after_signing
        if not (ceremony and ceremony.is_live):
            return FirstLessonStage.VOID
        if isinstance(ceremony.stage, ReadyToExecute):
            return FirstLessonStage.QUORUM
        if ceremony.tally.votes:
            return FirstLessonStage.ONE_APPROVAL
        return FirstLessonStage.NOT_COUNTED if self._is_handed_in else self._decision()

    def close(self) -> None:
        while ceremonies := self.session.logged_in().ceremonies:
            self.session.flow.forget(ceremonies[0].id)  # cancels it first, then removes it

    def _new_token(self) -> bytes:
        self.close()
        operation = self.session.operation_for(LESSON_FILE)
        ceremony = self.session.flow.request(operation).ceremonies[-1]
        self.ceremony_id = ceremony.id
        self._is_handed_in = False
        return ceremony.original

    def _ceremony(self) -> Ceremony | None:
        """Return the lesson's ceremony, or None if the user has closed it."""
        ceremonies = self.session.flow.tick().ceremonies
        return next((it for it in ceremonies if it.id == self.ceremony_id), None)

    def _add(self, *files: tuple[str, bytes]) -> None:
        if (ceremony := self._ceremony()) and ceremony.is_live:
            self.session.flow.add(ceremony.id, files)

    def _expect_refusal(self, approval: bytes | None) -> None:
        """Ask the cluster to sign, bypassing the coordinator's checks, and store its refusal.

        Raises an error if the cluster signs, or refuses for a reason other than the quorum.
        """
        try:
            self.session.flow.session.ask(
                self.session.operation_for(LESSON_FILE).request(approval)
            )
        except HsmRefusedError as error:
            if error.code not in _QUORUM_REFUSALS:
                raise
            self.refusals += (error.sentence,)
        else:
            raise RefusedError(
                say("The key signed without approvals"),
                say("A key that requires two approvals created a signature for a single user."),
                say("Do not use this cluster."),
            )
