# SPDX-License-Identifier: Apache-2.0
"""Find the token files in the folders that the user chose.

From a folder, only approval requests are listed, each once, regardless of who has already
signed them. Registration and login tokens are skipped so that they are not signed by accident
among other tokens.
"""

import os
from collections.abc import Sequence
from itertools import chain
from pathlib import Path

from approver_gui.errors import FileAccessError, OtherFileError, RefusedError, TokenFileError
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.user_files import read_file, unreadable
from approver_gui.signing.token_file import MAX_FILE_BYTES, RegistrationToken, ServiceToken
from approver_gui.text import say
from approver_gui.tokens.codec import comparison_digest, digests, is_altered, parse
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.request_file import ReviewRequest

MAX_FILES = 200
MAX_NAMES = 2_000  # only this many files of a folder are examined; real batches are smaller
MAX_OPERATION_FOLDERS = 2_000  # the most that the inbox lists for one drive or folder


def too_many_files(count: int) -> RefusedError:
    message = say("There are {count} files, but at most {most} can be reviewed together.")
    return RefusedError(
        say("Too many files at once"),
        message.format(count=count, most=MAX_FILES),
        say("Nothing was opened. Open fewer files at once."),
    )


def with_folders(
    chosen: Sequence[Path], *, registrations: bool = False, receipts: bool = False
) -> tuple[Path, ...]:
    """Return the chosen paths, with each folder replaced by the token files in it.

    Approvers save signed files in the same folder as the tokens. If several files contain the
    same token, only the intact one with the fewest approvals is returned. For a folder without
    tokens, its receipts are returned. Raises RefusedError if there are neither.

    If ``registrations`` is true, unsigned registration tokens are included. They must never be
    signed as part of a batch. If ``receipts`` is true, receipts follow a folder's tokens.
    """
    inside = (
        _tokens_in(path, registrations=registrations, has_receipts=receipts)
        if path.is_dir()
        else (path,)
        for path in chosen
    )
    paths = tuple(dict.fromkeys(chain.from_iterable(inside)))
    if not paths:
        raise RefusedError(
            say("No token found in this folder"),
            say("{folder} contains no request to approve.").format(folder=str(chosen[0])),
            say("Open the folder that the coordinator sent you."),
        )
    return paths


def operation_folders(place: Path) -> list[tuple[Path, int]]:
    """Return the operations' folders in a folder with their times, newest first.

    Links are not followed. The list is empty if the folder cannot be read.
    """
    return list_folder(place).operation_folders()


def with_batch_folders(chosen: Sequence[Path]) -> tuple[Path, ...]:
    """Return the paths, and after each folder its operations' folders, newest first.

    Windows extracts ``NAME.zip`` as ``NAME/NAME``, so such an inner folder is included too.
    """
    paths: list[Path] = []
    for path in chosen:
        paths.append(path)
        for folder, _time in operation_folders(path):
            inner = folder / folder.name
            is_nested = os.path.isdir(inner) and not os.path.islink(inner)  # noqa: PTH112, PTH114
            paths += (folder, inner) if is_nested else (folder,)
    return tuple(paths)


def _tokens_in(folder: Path, *, registrations: bool, has_receipts: bool) -> tuple[Path, ...]:
    listing = list_folder(folder)
    if listing.error:
        raise unreadable(folder, listing.error) from listing.error
    files = listing.paths(with_links=True)[:MAX_NAMES]
    best: dict[bytes, tuple[bool, int, Path]] = {}
    receipts = []
    for path in files:
        try:
            token = parse(read_file(path, MAX_FILE_BYTES))
        except OtherFileError as error:
            if error.kind == "receipt":
                receipts.append(path)
            continue
        except FileAccessError, TokenFileError:
            continue  # the user did not choose this file, so do not report it
        match token:
            case (
                ServiceToken(approvals=signed)
                | PolicyToken(signatures=signed)
                | ReviewRequest(signatures=signed)
            ):
                (digest,), this = digests(token), (is_altered(token), len(signed), path)
                best[digest] = min(this, best.get(digest, this))
            case RegistrationToken(entries=entries) if registrations:
                if not any(entry.signature for entry in entries):
                    best.setdefault(comparison_digest(token), (False, 0, path))
            case _:
                continue
    tokens = sorted(path for *_rank, path in best.values())
    return (*tokens, *(receipts if has_receipts or not tokens else ()))
