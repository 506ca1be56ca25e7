# SPDX-License-Identifier: Apache-2.0
"""Tests for reading a file that is attached to a saved email or quoted in it."""

import json
from base64 import b64encode
from email.message import EmailMessage

import pytest

from approver_gui.errors import TokenFileError
from approver_gui.keys.pem import parse_pem
from approver_gui.parsing.json_text import strict_json
from approver_gui.parsing.mail import is_mail, out_of_mail
from approver_gui.parsing.text import ParseError
from approver_gui.tokens.codec import dump, parse
from tests.builders import a_file, a_service_token
from tests.flows.harness import pem_of
from tests.keys.stand_ins import a_key

TOKEN = a_service_token()


def email_message(text: str = "Please sign this one.\n") -> EmailMessage:
    mail = EmailMessage()
    mail["Received"] = "from here by there; Tue, 14 Apr 2026 09:12:00 +0000"
    mail["From"], mail["To"], mail["Subject"] = "a@example.org", "b@example.org", "Token"
    mail.set_content(text)
    return mail


def attached(data: bytes, name: str = "a.json", mail: EmailMessage | None = None) -> bytes:
    mail = mail or email_message()
    mail.add_attachment(data, maintype="application", subtype="json", filename=name)
    return mail.as_bytes()


@pytest.mark.parametrize("line_end", [b"\n", b"\r\n"])
@pytest.mark.parametrize("before", [b"", b"From a@example.org Tue Apr 14\n", b"2718      \n"])
def test_single_attachment_of_saved_email_is_read(line_end, before):
    saved = (before + attached(a_file(TOKEN))).replace(b"\n", line_end)
    assert parse(saved) == TOKEN


@pytest.mark.parametrize("body", [b'{"a": 100}', b'{"a": 1000}'])
def test_footer_after_the_base64_padding_is_ignored(body):
    message = email_message()
    message.set_content(body.decode(), cte="base64")
    message.set_payload(f"{b64encode(body).decode()}\n\n-- \nFinance mailing list\n")
    assert strict_json(bytes(message)) == strict_json(body)


def test_attachment_is_found_despite_html_signature_and_inline_image():
    mail = email_message()
    mail.add_alternative("<p>Please sign this one.</p>", subtype="html")
    mail.add_attachment(b"-", maintype="application", subtype="pgp-signature", filename="s.asc")
    mail.add_attachment(b"-", maintype="image", subtype="gif", cid="<logo>", filename="a.gif")
    assert out_of_mail(attached(b"{}", mail=mail)) == b"{}"


def test_key_attached_to_email_is_imported():
    assert parse_pem(attached(pem_of(a_key()), "key.pem"), None).public == a_key().public


def test_email_with_several_attachments_is_rejected_with_their_names():
    several = email_message()
    attached(a_file(TOKEN), mail=several)
    with pytest.raises(
        TokenFileError, match=r"2 attachments: a.json, b.json.*save the attachment"
    ):
        parse(attached(b"{}", "b.json", several))


def test_email_without_attachment_or_plain_text_is_reported_as_email():
    mail = email_message()
    mail.set_content("<p>See the attachment.</p>", subtype="html")
    with pytest.raises(TokenFileError, match="a saved email, not the file"):
        parse(mail.as_bytes())


@pytest.mark.parametrize("encoding", ["quoted-printable", "base64", "7bit"])
def test_token_in_email_body_is_read(encoding):
    text = f"Hello,\n\n{a_file(TOKEN).decode()}\nThank you\n"
    mail = email_message()
    if encoding == "7bit":
        saved = email_message("TEXT").as_bytes().replace(b"TEXT\n", text.encode())
    else:
        mail.set_content(text, cte=encoding)
        saved = mail.as_bytes()
    assert parse(saved) == TOKEN


@pytest.mark.parametrize("mark", ["> ", ">", ">> ", "> > "])
def test_token_quoted_in_an_email_reply_is_read_but_two_tokens_are_rejected(mark):
    quoted = "".join(f"{mark}{line}\n" for line in a_file(TOKEN).decode().splitlines())
    wrapped = quoted.replace("AAAAAAAA", f"AAAA\n{mark}AAAA", 3)
    answer = f"On Tuesday somebody wrote:\n{mark}Please:\n{wrapped}{mark}\nDone.\n"
    for saved in (quoted, answer):
        assert parse(saved.encode()) == TOKEN
    with pytest.raises(TokenFileError):
        parse((quoted + quoted).encode())


def test_data_that_is_not_email_is_returned_unchanged():
    for saved in (b"", b"{}", b"Time: 12/19/17 21:01\nOpcode : x\n", b"From: a\n"):
        assert not is_mail(saved)
        assert out_of_mail(saved) is saved


def test_deeply_nested_emails_are_rejected():
    saved = b"{}"
    for _ in range(9):
        saved = attached(saved)
    nested = b"From: a\nTo: b\nContent-Type: multipart/mixed; boundary=x\n\n--x\n" * 5000
    for data in (saved, nested):
        with pytest.raises((ParseError, TokenFileError)):
            parse(data)


@pytest.mark.parametrize(
    "rest",
    [
        b"Content-Disposition: attachment; filename*=idna''%FF\n\nx",
        b"Content-Type: message/rfc822\n\n" * 3000,
        b"Content-Type: multipart/mixed; boundary=b\n\n" + b"--b\r\rx\r" * 5000,
    ],
    ids=["character set", "nested", "parts"],
)
def test_malformed_email_is_called_damaged(rest):
    with pytest.raises(ParseError, match="damaged"):
        out_of_mail(b"From: a@example.org\nTo: b@example.org\n" + rest)


def test_odd_encoding_name_and_many_pem_blocks_are_read():
    body = b"-----BEGIN X-----\n-----END X-----\n" * 60
    head = b"From: a@example.org\nTo: b@example.org\nContent-Transfer-Encoding: \xe4\n\n"
    assert out_of_mail(head + body) == body


def test_json_depth_limit_applies_to_attachments():
    fields = json.loads(dump(TOKEN)) | {"more": json.loads("[" * 9 + "]" * 9)}
    with pytest.raises(TokenFileError, match="nested deeper"):
        parse(attached(json.dumps(fields).encode()))


@pytest.mark.parametrize(
    ("start", "encoding"), [("Here it is:\n\n> ", "utf-8"), ("", "utf-8-sig"), ("", "utf-16")]
)
def test_number_with_thousands_of_digits_is_refused_in_any_saved_form(start, encoding):
    with pytest.raises(TokenFileError, match="a number in the file is too large"):
        parse(f'{start}{{"version": {"9" * 5000}}}\n'.encode(encoding))
