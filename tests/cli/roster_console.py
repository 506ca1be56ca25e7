# SPDX-License-Identifier: Apache-2.0
"""Test harness for the ``roster`` commands."""

import json

from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.cluster_identity import ClusterIdentity
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.keys.team.roster import parse
from approver_gui.keys.team.signers import signature_of
from approver_gui.tokens.codec import dump as dump_token
from approver_gui.tokens.policy import parse as parse_change
from tests.cli.codes import DONE
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import key_of, public_pem

CLUSTER_ID = "cluster-abc2345defg"
SIGNERS = ("user2", "user3")


class RosterConsole:
    """A coordinator's terminal with the sample cluster and its roster."""

    def __init__(self, console, folder) -> None:
        self.console, self.folder = console, folder
        self.recognition = ClusterRecognition(console.places, console.clock)
        self.meet("Payments", CLUSTER_ID)
        self.keep(a_roster())
        self.roster_file = self.recognition.roster_file.path

    def meet(self, name, cluster_id) -> None:
        book, connection = self.recognition.known_clusters, Local(cluster_id=cluster_id)
        cluster, _is_new = book.meet(
            connection, ClusterIdentity(cluster_id), self.console.clock()
        )
        book.name(cluster.id, name, cluster.colour, cluster.purpose)
        self.recognition.select(name)

    def keep(self, roster) -> None:
        self.recognition.roster_file.load()
        self.recognition.roster_file.save(roster, [member.user_id for member in roster.members])

    def policy(self, *argv):
        return self.console.run("roster", "policy", *argv)

    def ask(self, *argv, name="change.json"):
        """Request a policy change as user1 and return the file for the approvers."""
        path = self.folder / name
        ended = self.policy("change", *argv, "--as", "user1", "--out", path)
        assert ended.code == DONE, ended.err
        return path

    def signed(self, path, name, key=None):
        token = parse_change(path.read_bytes())
        back = self.folder / f"{path.stem}.{name}.json"
        back.write_bytes(dump_token(token.signed(signature_of(key_of(key or name), token))))
        return back

    def asked_and_signed(self, *argv, people=SIGNERS):
        path = self.ask(*argv)
        return [self.signed(path, name) for name in people]

    @property
    def stored_roster(self):
        return parse(self.roster_file.read_bytes())

    def copy(self, name):
        path = self.folder / name
        path.write_bytes(self.roster_file.read_bytes())
        return path


def a_plain_list(folder, *names):
    for name in names:
        (folder / f"{name}.pem").write_bytes(public_pem(name))
    path = folder / "plain.json"
    path.write_text(json.dumps({name: f"{name}.pem" for name in names}))
    return path
