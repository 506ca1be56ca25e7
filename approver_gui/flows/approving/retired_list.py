# SPDX-License-Identifier: Apache-2.0
"""Functions that version 0.2.0 used for the list of requests. The inbox has replaced them."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.record import AcceptedRequest
from approver_gui.flows.approving.request_list import ListedRequest, NextStep, latest_scans
from approver_gui.flows.approving.token_queue import with_batch_folders, with_folders


def files_on(drives: Iterable[Path], received: Path) -> tuple[Path, ...]:
    """Return the tokens and requests on some drives and in the latest QR code scans."""
    paths: list[Path] = []
    for folder in (*with_batch_folders(tuple(drives)), *latest_scans(received)):
        with suppress(ApproverError):  # the user did not choose this folder
            paths += with_folders((folder,), registrations=True) if folder.is_dir() else ()
    return tuple(paths)


def merged(
    queued: Sequence[ListedRequest],
    found: Sequence[ListedRequest],
    awaiting: Sequence[AcceptedRequest],
    now: datetime,
) -> tuple[ListedRequest, ...]:
    """Combine the queue, the files found elsewhere and the accepted requests into one list.

    Each token appears once. An accepted request is replaced by its token when that arrives.
    """
    rows = [row.at(now) for row in queued]
    known = {"", *(row.digest for row in rows)}
    for row in found:
        if known.isdisjoint((row.digest, *row.other_digests)):
            known.add(row.digest)
            rows.append(row.at(now))
    arrived = {row.content for row in rows if row.is_open and not row.is_request}
    for review in awaiting:
        if now < review.until and review.content not in arrived:
            name = review.payload_name or review.summary
            waiting = ListedRequest(
                None, name, step=NextStep.TOKEN, expires=review.until, acceptance=review
            )
            rows = [row for row in rows if row.digest != review.request or row.is_open]
            rows.append(waiting)
    return tuple(rows)
