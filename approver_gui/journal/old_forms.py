# SPDX-License-Identifier: Apache-2.0
"""Add the facts that an earlier version's entry only implied.

``Journal.find``, ``find_latest_first`` and ``summary`` return upgraded entries, but select them
by their stored facts. Verification, exports, ``find_sealed`` and the list of raw entries use
the stored form, so compare entries by their seals.

A case belongs here if the entry alone determines the fact. If it depends on other entries or
files, or if the fact is unknown, its reader handles it.
"""

from dataclasses import replace

from approver_gui.journal.entry import Entry
from approver_gui.journal.events import JournalEvent

_CA_DRAFTS = ("certificate to be issued", "certificate revocation list (CRL)")


def _implied_proof(entry: Entry) -> str:
    """Return how the first release verified the key of a CSR, or "" if it did not.

    Its set-up signed a CSR only after verifying the cluster certificates, whereas ``cluster
    sign-csr`` verified nothing. Only the set-up's entries name a cluster.
    """
    return "papers" if entry.text("cluster") else ""


def _implied_purpose(entry: Entry) -> str:
    """Return the key's purpose, which version 0.2.0 did not record, or "" if it is unknown."""
    if entry.text("operation") == "sign-transaction":
        return "transactions"
    if entry.text("payload_kind") in _CA_DRAFTS:
        return "certificates"
    names = (fact.partition("=")[0] for fact in entry.texts("payload_facts"))
    return "payments" if "who pays" in names else ""


_IMPLIED_FACTS = {
    str(JournalEvent.CSR_SIGNED): ("key_proven_by", _implied_proof),
    str(JournalEvent.REVIEW_REQUESTED): ("purpose", _implied_purpose),
    str(JournalEvent.OPERATION_FIXED): ("purpose", _implied_purpose),
}


def upgraded(entry: Entry) -> Entry:
    """Return an entry in its current form. Its seal remains that of the stored line."""
    name, implied = _IMPLIED_FACTS.get(entry.event, ("", None))
    if implied and name not in entry.facts and (value := implied(entry)):
        return replace(entry, facts={**entry.facts, name: value})
    return entry
