# SPDX-License-Identifier: Apache-2.0
"""Checks that a changed transaction file is either refused or shown faithfully."""

from dataclasses import replace

from approver_gui.coins.psbt import MAGIC, parse_psbt
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.transactions import finish_transaction, preview_transaction
from approver_gui.text import full_text
from tests.coins.reviews import BITCOIN, read, shown
from tests.coins.wallet import KEY


def review_or_none(data, network):
    """Return a file's review, or None if it is refused. Every message is rendered."""
    try:
        review = read(data, network)
    except TransactionError as error:
        review, findings, message = None, (error.finding,), str(error)
    else:
        findings, message = review.findings, str(review.preview.summary)
    assert message
    assert all(str(finding.words) for finding in findings)
    return review


def signed_meaning(data, review):
    """Return everything that is signed, judged or returned to the wallet."""
    stored = parse_psbt(data) if data.startswith(MAGIC) else None
    if stored:  # Version 2 may omit the final sequence, which is the default (BIP 370).
        inputs = [{b"\x10": b"\xff" * 4, **fields} for fields in stored.input_fields]
        stored = replace(stored, input_fields=inputs)
    return review.digests, review.transfers, review.fee, review.change, stored


class ReviewObserver:
    """Asserts that all the files that are shown alike have the same digests and meaning."""

    def __init__(self, original, network):
        self.network, self.seen = network, {}
        assert self.accepts(original)

    def accepts(self, data):
        if (review := review_or_none(data, self.network)) is None:
            return False
        current = signed_meaning(data, review)
        earlier, other = self.seen.setdefault(shown(review.preview), (current, data))
        assert current == earlier, (data, other)
        return True


def assert_handled(data, network):
    """Assert that a file is previewed, and is either refused or can be signed."""
    review = review_or_none(data, network)
    preview = preview_transaction(data, KEY.point.hex(), network)
    assert shown(preview) or not preview.parts
    assert all(map(full_text, (preview.kind, preview.summary, *preview.doubts, *preview.notes)))
    assert (preview.transaction is None, preview.raw) == (review is None, data)
    if review:
        assert full_text(preview.transaction.detail)
        signatures = [KEY.sign(digest) for digest in review.digests]
        signed = finish_transaction(data, KEY.point, network, signatures).data
        if network == BITCOIN:
            assert read(signed, network).digests == review.digests
