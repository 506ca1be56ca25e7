# SPDX-License-Identifier: Apache-2.0
"""Previews JSON documents and JSON Web Tokens: their payments first, then every other value.

The signed part of a token is its header and its claims, each in base64url, joined by a full
stop (RFC 7515, section 5.1). Nothing may precede or follow them.
"""

import re
from binascii import a2b_base64
from collections.abc import Iterator
from dataclasses import replace

from approver_gui.payloads.generic import json_values
from approver_gui.payloads.generic.json_payments import INDEX, find_payments
from approver_gui.payloads.generic.json_values import Document
from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.payment_checks import (
    summarise,
    sums_by_currency,
    with_gross_sum,
)
from approver_gui.payloads.payments.payment_lists import (
    distinct_payees,
    first_of_each_kind,
    payees_checked,
)
from approver_gui.payloads.preview import (
    ComparableFacts,
    Item,
    PayloadPreview,
    PreviewSection,
    UnreadablePayloadError,
    Value,
    compared,
    moment,
)
from approver_gui.payloads.tree import OTHER_FIELDS, FieldRecord, complete
from approver_gui.text import Sentence, say

_TOKEN = re.compile(
    r"(\s*)(e[wy][A-Za-z0-9_-]{6,}={0,2})\.([A-Za-z0-9_-]+={0,2})(\.[A-Za-z0-9_-]*)?"
)
_CLAIMS = {
    "iss": say("Issuer"),
    "sub": say("Subject"),
    "aud": say("Audience"),
    "exp": say("Valid until"),
    "nbf": say("Valid from"),
    "iat": say("Created"),
}
"""The registered claims of RFC 7519, section 4.1."""
_TIMES = ("exp", "nbf", "iat")
_SECONDS = re.compile(r"([0-9]{1,11})(\.[0-9]+)?")


def read_json(text: str) -> PayloadPreview | None:
    """Preview a JSON object or array, or return None for other text.

    Raises:
        UnreadablePayloadError: The text looks like JSON, but is malformed or exceeds a limit.
    """
    document = json_values.parse(text)
    if document is None:
        return None
    preview, root = _preview(document)
    preview = complete(preview, root, OTHER_FIELDS if preview.parts else say("Content"))
    return replace(preview, parts=(*preview.parts, *_trailing(document.trailing)))


def _trailing(text: str) -> tuple[PreviewSection, ...]:
    return (PreviewSection(say("Content after the end"), text=text),) if text else ()


def _items(document: Document, prefix: str = "") -> Iterator[Item]:
    # Ignore list positions, so that inserting one entry does not change all later ones.
    for leaf in document.leaves:
        path = prefix + leaf.path
        yield Item(INDEX.sub("[]", path), str(leaf.text), path)


def _preview(document: Document) -> tuple[PayloadPreview, FieldRecord]:
    """Return a preview of a document's payments, and the tree with its remaining values."""
    extracted = find_payments(document)
    root = FieldRecord()
    root.children = extracted.records
    for at, leaf in enumerate(document.leaves):
        if at not in extracted.listed:
            root.add(leaf.path, leaf.shown)
    count = len(document.leaves)
    payments = extracted.payments
    summary = (
        say("{format} with one value") if count == 1 else say("{format} with {count} values")
    )
    summary = summary.format(format="JSON", count=count)
    facts: list[tuple[str, str]] = []
    if payments:
        summary = with_gross_sum(summarise(payments), payments)
        sums = sums_by_currency(payments)
        facts.append(("payments", str(len(payments))))
        facts += [(f"sum:{name or '-'}", amounts.shown(sums[name])) for name in sums]
    payees = distinct_payees((*payments, *extracted.accounts))
    ambiguities = first_of_each_kind(extracted.ambiguities)
    is_payment_list = extracted.is_payment_list
    preview = PayloadPreview(
        say("JSON"),
        summary,
        tuple(extracted.sections),
        notes=(*document.notes, *extracted.notes, *(() if is_payment_list else ambiguities)),
        comparable_facts=ComparableFacts(
            "json",
            tuple(facts),
            compared(_items(document)),
            has_field_names=True,
            payees=payees,
            payments=tuple(payments) if payees else (),
        ),
        doubts=(*document.doubts, *(ambiguities if is_payment_list else ())),
        checks=tuple(payees_checked(payees, extracted.checks)),
        looks_like_payments=is_payment_list,
    )
    return preview, root


# --- JSON Web Tokens ---


def read_jwt(text: str) -> PayloadPreview | None:
    """Preview a token's header and claims, or return None for other text.

    Raises:
        UnreadablePayloadError: The header is valid, but the claims are not.
    """
    match = _TOKEN.match(text)
    header = _decode(match[2]) if match else None
    if match is None or header is None:
        return None
    claims = _decode(match[3])
    if claims is None:
        raise UnreadablePayloadError("JWT", say("its claims are not JSON"))
    preview, root = _preview(claims)
    signature = match[4] or ""
    rest = text[match.end() :]
    signing = [(leaf.path, leaf.shown) for leaf in header.leaves]
    parts = [
        *preview.parts,
        PreviewSection(say("Claims"), tuple(_registered_claims(root))),
    ]
    preview = complete(
        replace(preview, parts=tuple(part for part in parts if part.rows or part.lines)), root
    )
    parts = [*preview.parts, PreviewSection(say("JWT header"), tuple(signing))]
    notes = [*preview.notes, *header.notes, *_time_notes(claims)]
    if signature[1:]:
        parts.append(PreviewSection(say("Signature"), text=signature[1:]))
        notes.append(
            say(
                "The token already has a signature, which was not verified. Signing this file"
                " does not produce a new token."
            )
        )
    for trailing in (header.trailing, claims.trailing, rest if rest.strip("\r\n") else ""):
        parts += _trailing(trailing)
    items = (*(preview.comparable_facts.items or ()), *_items(header, "(header) "))
    return replace(
        preview,
        kind=say("web token (JWT)"),
        summary=say("a web token: {what}").format(what=preview.summary),
        parts=tuple(parts),
        notes=tuple(notes),
        doubts=(*preview.doubts, *header.doubts, *_warnings(header, match[1], signature, rest)),
        comparable_facts=replace(
            preview.comparable_facts,
            kind="jwt",
            items=None if preview.comparable_facts.items is None else compared(items),
        ),
    )


def _decode(part: str) -> Document | None:
    standard = part.rstrip("=").translate(str.maketrans("-_", "+/"))
    try:
        text = a2b_base64(standard + "=" * (-len(standard) % 4), strict_mode=True).decode()
    except ValueError:
        return None
    return json_values.parse(text)


def _registered_claims(root: FieldRecord) -> Iterator[tuple[Value, Value]]:
    for path, text in root.fields.items():
        name = path if path in _CLAIMS else "aud" if re.fullmatch(r"aud\[\d+\]", path) else ""
        if not name:
            continue
        root.claim_exactly([path])
        label: Value = _CLAIMS[name]
        if name != path:
            label = say("{name} {detail}").format(name=label, detail=path.removeprefix(name))
        seconds = _SECONDS.fullmatch(text) if name in _TIMES else None
        if seconds and seconds[2]:
            time = moment(int(seconds[1]))
            yield label, say("{name} {detail}").format(name=time, detail=f"({text})")
        else:
            yield label, moment(int(text)) if seconds else text


def _time_notes(claims: Document) -> Iterator[Sentence]:
    times: dict[str, int] = {}
    for leaf in claims.leaves:
        if leaf.path in _TIMES:
            if seconds := _SECONDS.fullmatch(leaf.shown):
                times[leaf.path] = int(seconds[1])
            else:
                message = say("The claim {name} is not a time in seconds since 1970: {value}.")
                yield message.format(name=leaf.path, value=leaf.shown)
    if "exp" in times and times["exp"] < max(times.values()):
        yield say("The token expires before it is issued or becomes valid.")


def _warnings(header: Document, before: str, signature: str, rest: str) -> Iterator[Sentence]:
    if any(leaf.path == "alg" and leaf.text.lower() == "none" for leaf in header.leaves):
        yield say('The header has "alg": "none", so the token claims to need no signature.')
    if rest.strip("\r\n") or signature == "." or (before and not signature):
        yield say(
            "There is other content before or after the token. It is signed too, so the"
            " signature will not be valid for the token."
        )
    elif rest and not signature:
        yield say(
            "The file ends with a line ending. It would be signed too, so verifiers will"
            " reject the token. Ask for a file without the line ending."
        )
