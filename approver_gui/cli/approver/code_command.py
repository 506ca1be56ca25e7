# SPDX-License-Identifier: Apache-2.0
"""The ``code`` command, which converts files to and from QR codes.

QR codes are drawn in the terminal or saved as images, and are read from images.
"""

import os
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256
from itertools import count
from pathlib import Path

from approver_gui.cli.command_line import CommandLine, JsonOptions
from approver_gui.cli.exit_codes import ExitCode, fail
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError, FileAccessError, RefusedError, TokenFileError
from approver_gui.flows.approving.code_exchange import (
    ANSWER_VERSION,
    CodeHandOut,
    OptionalPayload,
    ScannedInput,
    SortedScans,
    content_of,
    last_answer,
    left_out_message,
    pack_with_payloads,
    rejection_parcel,
    scan_file,
    signed_files,
    sort_scans,
)
from approver_gui.flows.approving.files.folder_search import collect_related_files
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.exchange.nearby_files import sheet_path_for
from approver_gui.flows.user_files import read_file, write_file
from approver_gui.qr import parcel
from approver_gui.qr.parcel import SignedAnswer
from approver_gui.qr.pictures import ImageScanner, encode_grid, png, terminal_lines
from approver_gui.qr.series import MAX_BYTES, CodeSeries, ReadCodes, TypedCodes, split
from approver_gui.signing.token_file import MAX_FILE_BYTES, ServiceToken, parse
from approver_gui.text import safe_text, say
from approver_gui.tokens.documents import may_be_rejection
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.sheet import SheetFile

FORMAT = "approver-gui/code/1"


@dataclass(frozen=True, slots=True)
class _ShowCodeOptions:
    files: Sequence[Path]
    out: Path | None
    answer: bool
    no_payload: bool
    json: bool


@dataclass(frozen=True, slots=True)
class _ReadCodeOptions:
    pictures: Sequence[Path]
    out: Path
    token: Path | None
    json: bool


def run(terminal: Terminal, command_line: CommandLine) -> ExitCode:
    """Show files as QR codes, or decode QR codes and write the files they contain."""
    as_json = command_line.options(JsonOptions).json
    answer = {"format": FORMAT} if as_json else None
    try:
        if command_line.command == "code show":
            files = _show(terminal, command_line.options(_ShowCodeOptions))
        else:
            files = _read(terminal, command_line.options(_ReadCodeOptions))
    except ApproverError as error:
        return fail(terminal, error, answer)
    if as_json:
        terminal.show_json({"format": FORMAT, "files": [str(path) for path in files]})
    else:
        for path in files:
            terminal.show(safe_text(str(path)))
    return ExitCode.DONE


def _show(terminal: Terminal, options: _ShowCodeOptions) -> list[Path]:
    if not options.answer:
        series = _files(terminal, options)
        return _show_series(terminal, series, options.out, options.files[0].stem)
    answers = _answers(terminal, options.files)
    written = []
    stems: set[str] = set()
    for series, path in answers.items():
        stem = _free_prefix([path.stem], stems) + path.stem
        if len(answers) > 1 and options.out is None:
            terminal.show(safe_text(str(path)))
        written += _show_series(terminal, series, options.out, stem)
        if options.out:  # Only the first reply fails if its name is in use, as in 0.7.0.
            stems = {it.name.rpartition(".code")[0] for it in options.out.glob("*.code*.png")}
    return written


def _prefixes() -> Iterator[str]:
    return (f"{number}-" if number > 1 else "" for number in count(1))


def _free_prefix(names: Collection[str], taken: Collection[str]) -> str:
    """Return a prefix, empty if possible, with which none of the names is taken."""
    folded = {name.casefold() for name in taken}
    return next(
        prefix
        for prefix in _prefixes()
        if folded.isdisjoint(prefix + name.casefold() for name in names)
    )


def _report_unused(terminal: Terminal, name: str, reason: str) -> None:
    terminal.remark(f"Not used: {safe_text(name)}. {safe_text(reason)}")


def _answers(terminal: Terminal, paths: Sequence[Path]) -> dict[CodeSeries, Path]:
    """Encode each distinct reply, and name the other files. Raises an error if none is one."""
    answers: dict[Hashable, tuple[CodeSeries, Path]] = {}
    errors: dict[Path, ApproverError] = {}
    for path in paths:
        try:
            series, identity = _answer(path)
            answers.setdefault(identity, (series, path))
        except ApproverError as error:
            errors[path] = error
    sheets = {sheet_path_for(path) for path in paths if path not in errors}
    for path, cause in errors.items():
        if len(paths) > 1 and path not in sheets:
            _report_unused(terminal, str(path), f"{cause.title}. {cause.detail}")
    if not answers:
        raise errors[paths[0]]
    return dict(answers.values())


def _show_series(
    terminal: Terminal, series: CodeSeries, out: Path | None, stem: str
) -> list[Path]:
    codes = [encode_grid(text, series.version) for text in series.texts]
    if out is None:
        for number, code in enumerate(codes, 1):
            terminal.show(f"{number}/{len(codes)}" if len(codes) > 1 else "")
            for line in terminal_lines(code):
                terminal.show(line)
        return []
    written = []
    for number, code in enumerate(codes, 1):
        number_of = f"-{number}-of-{len(codes)}" if len(codes) > 1 else ""
        path = out / f"{stem}.code{number_of}.png"
        write_file(path, png(code))
        written.append(path)
    return written


def _files(terminal: Terminal, options: _ShowCodeOptions) -> CodeSeries:
    """Encode the named files, and the sheet and payload of each unsigned token among them.

    The other tokens of a transaction are added too.
    """
    contents = {path: read_file(path, MAX_BYTES * 4) for path in options.files}
    files: dict[str, bytes] = {}
    for path, content in contents.items():
        if files.get(path.name) != content:
            files[_free_prefix([path.name], files) + path.name] = content
    payloads = []
    covered = set[Path]()
    for path in () if options.no_payload else options.files:
        attached = None if path in covered else _sheet_of_request(path, contents[path])
        if attached is None:
            continue
        covered.update(part.path for part in attached.other_parts)
        _add_other_parts(terminal, files, attached)
        sheet = read_file(attached.path, MAX_FILE_BYTES)
        if sheet not in files.values():
            name = attached.path.name
            files[sheet_path_for(path).name if name in files else name] = sheet
            terminal.remark(f"Added the sheet {safe_text(name)}.")
        expected = attached.file.sheet.payload
        if expected is None or any(
            sha256(data).digest() == expected.sha256 for data in files.values()
        ):
            continue
        if attached.payload and attached.preview:
            # These are the bytes whose SHA-256 was compared with the sheet.
            data = attached.preview.raw if expected.size <= parcel.MAX_BYTES else None
            payloads.append(OptionalPayload(attached.payload.name, path.name, data))
        else:
            name = safe_text(expected.name)
            terminal.remark(f"The payload {name} is not in the token's folder and is left out.")
    hand_out = pack_with_payloads(files, payloads)
    _report_payloads(terminal, hand_out)
    return split(hand_out.parcel)


def _add_other_parts(
    terminal: Terminal, files: dict[str, bytes], attached: AttachedSheet
) -> None:
    added = 0
    for path in (
        path for part in attached.other_parts for path in (part.path, part.sheet_path)
    ):
        if (data := read_file(path, MAX_FILE_BYTES)) not in files.values():
            names = (f"{number}-{path.name}" if number else path.name for number in count())
            files[next(name for name in names if name not in files)] = data
            added += 1
    if added:
        terminal.remark(f"Added the transaction's other tokens and sheets (files: {added}).")


def _sheet_of_request(path: Path, content: bytes) -> AttachedSheet | None:
    """Return the sheet of an unsigned service token, or None for any other file."""
    with suppress(FileAccessError, TokenFileError):
        token = parse(content)
        if isinstance(token, ServiceToken) and not token.approvals:
            return collect_related_files(path).attached_sheet
    return None


def _report_payloads(terminal: Terminal, hand_out: CodeHandOut) -> None:
    for name in hand_out.included:
        terminal.remark(f"Added the payload {safe_text(name)}. Use --no-payload to omit it.")
    if hand_out.left_out:
        terminal.remark(str(left_out_message(hand_out.left_out)))


def _answer(path: Path) -> tuple[CodeSeries, Hashable]:
    """Return a reply's QR codes, and a value that all tokens of that reply share."""
    if may_be_rejection(read_file(path, MAX_FILE_BYTES)):
        rejection = rejection_parcel(path)
        return split(rejection, ANSWER_VERSION), rejection
    token = _service_token(path)
    sheet = _saved_sheet(path)
    others = []
    if token.approvals and sheet and sheet.sheet.parts > 1:
        others = _other_signed_parts(path, token.approvals[-1].username, sheet.sheet.parts)
    if answer := last_answer(token, sheet, others):
        parts = frozenset(last_answer(*part) for part in ((token, sheet), *others))
        return split(answer, ANSWER_VERSION), parts
    raise RefusedError(
        say("The token has not been signed"),
        say("{file} contains no approvals.").format(file=path.name),
        say("Sign the token first, or omit --answer."),
    )


def _saved_sheet(token_path: Path) -> SheetFile | None:
    path = sheet_path_for(token_path)
    return parse_operation(read_file(path, MAX_FILE_BYTES)) if path.exists() else None


def _other_signed_parts(
    path: Path, username: str, parts: int
) -> list[tuple[ServiceToken, SheetFile | None]]:
    """Return the other tokens that a user signed. Raises RefusedError if any is missing."""
    attached = collect_related_files(path).attached_sheet
    others = [
        (part.token, _saved_sheet(part.path))
        for part in (attached.other_parts if attached else ())
        if part.token.approvals
        and part.token.approvals[-1].username.lower() == username.lower()
    ]
    if len(others) + 1 < parts:
        message = say(
            "The transaction needs {parts} tokens, but this folder has only {count} that {user}"
            " signed."
        )
        raise RefusedError(
            say("Some signed tokens are missing"),
            message.format(parts=parts, count=len(others) + 1, user=username),
            say("Put all the signed files into one folder."),
        )
    return others


def _service_token(path: Path) -> ServiceToken:
    token = parse(read_file(path, MAX_FILE_BYTES))
    if not isinstance(token, ServiceToken):
        raise RefusedError(
            say("Cannot use this token for QR approval"),
            say("{file} is not a service token.").format(file=path.name),
            say("Omit --answer to show the complete signed files."),
        )
    return token


def _read(terminal: Terminal, options: _ReadCodeOptions) -> list[Path]:
    """Save the files of every parcel. One that is refused does not hold back the others.

    Versions up to 0.7.0 read only the last parcel. It therefore keeps its file names, and an
    earlier approval that is refused does not change the exit code.
    """
    scans = _scan_images(terminal, options.pictures)
    result = sort_scans(scans)
    _report_unread(terminal, result, len(scans))
    codes = TypedCodes()
    for _name, scan in scans:
        codes = scan.added_to(codes)
    last = codes.content(parcel.is_whole)
    paths: list[Path] = []
    errors: list[ApproverError] = []
    refusals: list[ApproverError] = []
    is_incomplete = not result.parcels or (last is None and bool(result.incomplete))
    if is_incomplete:
        errors.append(_incomplete_error(codes.best))
    for content in sorted(result.parcels, key=lambda content: content != last):
        try:
            saved = _save_parcel(
                content, options, is_last=content == last, awaits_last=is_incomplete
            )
            paths += (path for path in saved if path not in paths)
            reason = "" if saved else "Its files are already in the output folder."
        except ApproverError as error:
            is_harmless = isinstance(error, RefusedError) and content != last
            (refusals if is_harmless else errors).append(error)
            reason = f"{error.title}."
        for image in result.parcels[content] if reason else ():
            if content != last or len(result.parcels) > 1:
                _report_unused(terminal, image, reason)
    if errors or (refusals and not paths):
        for path in paths:
            terminal.remark(f"Saved {safe_text(str(path))}.")
        raise (errors or refusals)[0]
    return paths


def _save_parcel(
    content: bytes, options: _ReadCodeOptions, *, is_last: bool, awaits_last: bool
) -> list[Path]:
    """Save a parcel, and return the paths of its new files and of any rejection.

    Unless it is the last parcel, identical files are skipped and used names get a prefix.
    With ``awaits_last``, unused names get one too, because the incomplete series may need them.
    """
    carried = content_of(content)
    files = _answer_files(carried.answer, options.token) if carried.answer else carried.files
    candidates = (
        {options.out / (prefix + name): data for name, data in files.items()}
        for prefix in _prefixes()
    )
    is_new = not all(os.path.lexists(options.out / name) for name in files)
    if awaits_last and is_new and not carried.answer:  # An answer is always for --token.
        next(candidates)
    targets = next(it for it in candidates if is_last or not _has_conflict(it))
    existing = [] if is_last else [path for path in targets if os.path.lexists(path)]
    for path, data in targets.items():
        if path not in existing:
            write_file(path, data)
    return [path for path in targets if path not in existing or may_be_rejection(targets[path])]


def _has_conflict(targets: Mapping[Path, bytes]) -> bool:
    """Return whether any path exists with other content."""
    return any(
        os.path.lexists(path) and not _has_content(path, data) for path, data in targets.items()
    )


def _has_content(path: Path, data: bytes) -> bool:
    with suppress(FileAccessError):
        return read_file(path, len(data) + 1) == data
    return False


def _scan_images(terminal: Terminal, paths: Sequence[Path]) -> list[tuple[str, ScannedInput]]:
    scans = []
    with ImageScanner() as scanner:
        for path in paths:
            try:
                scans.append((str(path), scan_file(path, scanner)))
            except FileAccessError:
                terminal.remark(f"Stopped at {safe_text(str(path))}.")
                raise
    return scans


def _report_unread(terminal: Terminal, result: SortedScans, image_count: int) -> None:
    for name in result.without_code if image_count > 1 else ():
        _report_unused(terminal, name, "No QR code from Approver GUI was found in it.")
    for name, _scan in result.incomplete if result.parcels else ():
        _report_unused(terminal, name, "Its QR code series is incomplete.")


def _answer_files(answer: SignedAnswer, path: Path | None) -> dict[str, bytes]:
    """Insert an approver's signatures into a token, or into all tokens of a transaction."""
    if path is None:
        raise RefusedError(
            say("This QR code contains an approval"),
            say("The QR code contains signatures by {user}.").format(user=answer.username),
            say("Specify the original token file with --token FILE."),
        )
    token = _service_token(path)
    attached = collect_related_files(path).attached_sheet
    originals = [(path.name, token, attached.file if attached else None)]
    for other in attached.other_parts if attached else ():
        originals.append((other.path.name, other.token, other.file))
    files: dict[str, bytes] = {}
    for part in answer.parts:
        original = next(
            (item for item in originals if item[1].digest.startswith(part.token)), None
        )
        if original is None:
            message = say("{user} did not sign {file}.")
            if any(token.digest.startswith(other.token) for other in answer.parts):
                message = say(
                    "{user} also signed a token that is not in the same folder as {file}."
                )
            raise RefusedError(
                say("This approval is for a different token"),
                message.format(user=part.username, file=path.name),
                say("Specify the token that was shown to this approver."),
            )
        files.update(signed_files(part, *original))
    return files


def _incomplete_error(codes: ReadCodes) -> ApproverError:
    missing = ", ".join(str(at + 1) for at in codes.missing)
    message = say("These images contain no QR code from Approver GUI.")
    if missing:
        message = say("These QR codes are missing from the series of {count}: {numbers}.")
        message = message.format(count=codes.count, numbers=missing)
    elif codes.count:
        message = say(
            "These QR codes belong to different series or were created by another program."
        )
    return RefusedError(
        say("The QR code series is incomplete"),
        message,
        say("Take closer photos of the QR codes."),
    )
