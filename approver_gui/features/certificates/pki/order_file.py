# SPDX-License-Identifier: Apache-2.0
"""Read and write orders: TOML files that describe a certificate, CSR or CRL.

This module validates each value on its own. The ``orders`` module checks the values against the
public keys and the issuer's certificate.
"""

import re
import tomllib
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime, time, timedelta
from ipaddress import IPv4Address, IPv6Address, ip_address
from pathlib import Path, PurePath

from cryptography import x509
from cryptography.x509.oid import NameOID

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.parsing.file_types import nearest
from approver_gui.parsing.text import ParseError
from approver_gui.parsing.toml import toml_problem, toml_text, toml_value
from approver_gui.pki.record import about, read_file
from approver_gui.text import Sentence, is_one_line, say, verbatim

_HINT = say("Correct the order file and try again. Nothing was written.")
_FIRST_YEAR = 1950
_MOST_DAYS = 36_525
_MAX_DNS_NAME = 253
_LABEL = r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?"
_DNS_NAME = re.compile(rf"(?:{_LABEL}\.)*(?![0-9]+\Z){_LABEL}", re.ASCII | re.IGNORECASE)
_URL = re.compile(
    r"(?:(?:https?|ldap)://(?P<host>[^/:\[]+|\[[0-9A-Fa-f:]+\])(?::[1-9][0-9]{0,4})?"
    r"|ldap://(?=/[^/?]))"  # RFC 4516 allows an empty host, as Active Directory uses
    r"(?:/(?:[A-Za-z0-9._~:/?@!$&'()*+,;=-]|%[0-9A-Fa-f]{2})*)?"
)
_URI = re.compile(  # RFC 3986; RFC 5280 4.2.1.6 requires a scheme, and a host in an authority
    r"[A-Za-z][A-Za-z0-9+.-]*:(?!//(?:[/?#:]|\Z))"
    r"(?:[A-Za-z0-9._~:/?#\[\]@!$&'()*+,;=-]|%[0-9A-Fa-f]{2})+"
)
_LOCAL_PART = re.compile(r"[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]+")
_BETWEEN_URLS = re.compile(r"(?<![\s,;])[\s,;]+(?=(?:https?|ldap)://)")
_OID = re.compile(r"[0-2](?:\.(?:0|[1-9][0-9]*))+")
_SEPARATOR = re.compile(r"(\\.)| *([,+]) *([A-Za-z0-9.]+) *= *")
_QUOTED = re.compile(r'\\.|([,+] *[A-Za-z0-9.]+ *=) *"((?:\\.|[^"\\])*)" *(?=[,+]|\Z)')
_SPECIAL = re.compile(r"(\\.)|[,+;<>]|\A[ #]| \Z")
_ATTRIBUTES = {"emailAddress": NameOID.EMAIL_ADDRESS, "serialNumber": NameOID.SERIAL_NUMBER}
_SLASH = re.compile(r"/ *(?:C|ST|L|O|OU|CN|DC|UID|STREET|emailAddress|serialNumber) *=")
_SLASH_PARTS = re.compile(r'\\.|[/,+] *[A-Za-z0-9.]+ *=|/\Z|[,+;<>"]')
_LEVELS = (  # from the most general attribute to the most specific one
    NameOID.COUNTRY_NAME,
    NameOID.DOMAIN_COMPONENT,
    NameOID.STATE_OR_PROVINCE_NAME,
    NameOID.LOCALITY_NAME,
    NameOID.ORGANIZATION_NAME,
    NameOID.ORGANIZATIONAL_UNIT_NAME,
    NameOID.COMMON_NAME,
)
_TOP_LEVEL_DOMAIN = re.compile("[a-z]{2}|com|org|net|edu|gov|local|internal", re.IGNORECASE)
_LONGEST = {  # RFC 5280, appendix A.1
    NameOID.COMMON_NAME: 64,
    NameOID.ORGANIZATION_NAME: 64,
    NameOID.ORGANIZATIONAL_UNIT_NAME: 64,
    NameOID.SERIAL_NUMBER: 64,
    NameOID.LOCALITY_NAME: 128,
    NameOID.STATE_OR_PROVINCE_NAME: 128,
}
_PATTERNS = {
    NameOID.COUNTRY_NAME: "[A-Z]{2}",
    NameOID.SERIAL_NUMBER: "[A-Za-z0-9 '()+,./:=?-]+",
    NameOID.DOMAIN_COMPONENT: "[A-Za-z0-9-]{1,63}",
    NameOID.EMAIL_ADDRESS: "[!-?A-~]+@[A-Za-z0-9.-]+",
}


class OrderError(RefusedError):
    """An order cannot be used.

    ``key`` is the TOML key to correct, or "" if the problem concerns the whole file.
    """

    def __init__(self, key: str, detail: Sentence, hint: Sentence = _HINT) -> None:
        super().__init__(say("Cannot prepare the draft"), detail, hint)
        self.key = key


def read_order(path: Path) -> dict[str, object]:
    """Parse an order file as TOML, without validating its contents."""
    text = ""
    try:
        text = toml_text(read_file(path))
        return tomllib.loads(text)
    except ParseError as error:
        raise OrderError("", about(path.name, error.what), error.next_step(_HINT)) from error
    except ValueError as error:
        key, message = toml_problem(text, str(error))
        place = f"{path.name}: {key}" if key else path.name
        raise OrderError(key, about(place, message)) from None


class OrderTable:
    """The values of an order, or of one entry in it. Errors name the TOML key."""

    def __init__(self, values: Mapping[str, object], folder: Path, prefix: str = "") -> None:
        self._values = values
        self._folder = folder
        self._prefix = prefix

    def __contains__(self, key: str) -> bool:
        return key in self._values

    def error(self, key: str, message: Sentence) -> OrderError:
        return OrderError(self._prefix + key, about(self._prefix + key, message))

    def allow_only(self, known: Collection[str]) -> None:
        for key in self._values:
            if key not in known:
                if similar := nearest(key, known):
                    message = say("this field is not recognised; did you mean {key}")
                    detail = say("{place}: {words}?").format(
                        place=self._prefix + key, words=message.format(key=similar)
                    )
                    raise OrderError(self._prefix + key, detail)
                message = say("this field is not recognised; the allowed fields are {keys}")
                raise self.error(key, message.format(keys=tuple(known)))

    def _get(self, key: str) -> object:
        if key not in self._values:
            raise self.error(key, say("it is missing"))
        return self._values[key]

    def text[Value](self, key: str, parse: Callable[[str], Value]) -> Value:
        """Convert the string at ``key`` with ``parse``, which may raise ParseError."""
        return self._convert(key, self._get(key), parse)

    def texts[Value](self, key: str, parse: Callable[[str], Value]) -> list[Value]:
        """Convert each string in the optional list at ``key``, and drop duplicates."""
        values = self._values.get(key, [])
        if not isinstance(values, list | tuple) or not all(isinstance(v, str) for v in values):
            raise self.error(key, say("it must be a list of quoted strings"))
        return list(dict.fromkeys(self._convert(key, value, parse) for value in values))

    def urls(self, key: str) -> list[x509.UniformResourceIdentifier]:
        """Return the URL or the list of URLs at the optional ``key``."""
        if isinstance(self._values.get(key), str):
            return [self.text(key, parse_url)]
        urls = self.texts(key, parse_url)
        if key in self and not urls:
            raise self.error(key, say("it is empty"))
        return urls

    def subject(self) -> x509.Name:
        """Return the subject. One that looks like OpenSSL's requires ``subject_order``.

        OpenSSL writes the attributes in the order of their encoding, and RFC 4514 in reverse.
        """
        stated = ""
        if "subject_order" in self:
            stated = self.text("subject_order", one_of(("rfc4514", "openssl")))
        text = self.text("subject", str).lstrip()
        has_slashes = text[0] == "/" or (stated != "rfc4514" and bool(_SLASH.search(text)))
        name = self.text(
            "subject", lambda text: parse_subject(_with_commas(text) if has_slashes else text)
        )
        reverse = x509.Name(name.rdns[::-1])
        if stated == "openssl":
            return reverse
        is_backwards = not stated and _is_backwards(name)
        if not has_slashes and not is_backwards:
            return name
        labels = {oid: label for label, oid in _ATTRIBUTES.items()}
        form = (reverse if _is_backwards(name) else name).rfc4514_string(labels)
        if has_slashes and _is_backwards(reverse):
            problem = say(
                "it has slashes, and OpenSSL would encode it backwards; for the usual order,"
                " write {line}"
            )
            hint = say(
                "To renew a certificate that OpenSSL made with this subject, keep the subject"
                ' and add subject_order = "openssl". Nothing was written.'
            )
        elif has_slashes:
            problem = say("it has slashes, as in OpenSSL; write {line}")
            hint = say(
                "To encode the attributes from left to right as OpenSSL does, set"
                ' subject_order = "openssl" instead. Nothing was written.'
            )
        else:
            problem = say(
                "it is in OpenSSL's order and would be encoded backwards; write {line}"
            )
            hint = say(
                "To renew a certificate whose name really is encoded backwards, keep the"
                ' subject and add subject_order = "rfc4514". Nothing was written.'
            )
        detail = about(
            "subject", problem.format(line=verbatim(f"subject = {toml_value(form)}"))
        )
        raise OrderError("subject", detail, hint)

    def _convert[Value](self, key: str, value: object, parse: Callable[[str], Value]) -> Value:
        if isinstance(value, PurePath):
            value = str(value)
        if not isinstance(value, str):
            raise self.error(key, say("it must be a quoted string"))
        if not value.strip():
            raise self.error(key, say("it is empty"))
        if re.search("[\0-\x1f\x7f]", value):
            raise self.error(key, say("it contains a line break or another control character"))
        try:
            return parse(value)
        except ParseError as error:
            raise self.error(key, error.what) from error

    def file[Value](self, key: str, read: Callable[[Path], Value]) -> Value:
        """Call ``read`` on the file that ``key`` names, relative to the order's folder."""
        name = self.text(key, str)
        try:
            return read(self._folder / name)
        except ParseError as error:
            detail = about(f"{self._prefix}{key}: {name}", error.what)
            raise OrderError(self._prefix + key, detail, error.next_step(_HINT)) from error
        except FileAccessError as error:
            detail = say("{where}: {why}").format(where=self._prefix + key, why=error.detail)
            raise FileAccessError(error.title, detail, error.hint) from error

    def flag(self, key: str) -> bool:
        value = self._values.get(key, False)
        if not isinstance(value, bool):
            raise self.error(key, say("it must be true or false"))
        return value

    def number(self, key: str, least: int, most: int) -> int:
        value = self._get(key)
        if type(value) is not int or not least <= value <= most:
            message = say("it must be a whole number from {least} to {most}")
            raise self.error(key, message.format(least=least, most=most))
        return value

    def tables(self, key: str) -> list[OrderTable]:
        values = self._values.get(key, [])
        if not isinstance(values, list | tuple) or not all(
            isinstance(value, Mapping) for value in values
        ):
            example = '[{certificate = "a.pem", reason = "keyCompromise"}]'
            raise self.error(
                key, say("it must be a list such as {example}").format(example=example)
            )
        return [OrderTable(v, self._folder, f"{key}[{at}].") for at, v in enumerate(values, 1)]

    def moment(self, key: str) -> datetime:
        """Return the time at ``key`` in UTC, truncated to seconds.

        A date without a time means midnight. A time without a UTC offset is taken to be in UTC.
        """
        value = self._get(key)
        with suppress(ValueError, OverflowError):
            if isinstance(value, str):
                value = datetime.fromisoformat(value)
            if isinstance(value, date):
                exact = (
                    value if isinstance(value, datetime) else datetime.combine(value, time())
                )
                exact = exact.replace(tzinfo=exact.tzinfo or UTC, microsecond=0).astimezone(UTC)
                if exact.year >= _FIRST_YEAR:
                    return exact
        message = say(
            "it must be a date from 1950 on, such as 2030-01-31 or 2030-01-31T12:00:00Z"
        )
        raise self.error(key, message)

    @property
    def end_key(self) -> str:
        """The TOML key that sets the end of the validity period."""
        return "not_after" if "not_after" in self else "days"

    def validity(self, now: datetime) -> tuple[datetime, datetime]:
        begin = self.moment("not_before") if "not_before" in self else now
        if ("days" in self) == ("not_after" in self):
            raise self.error("days", say("specify either days or not_after"))
        try:
            end = (
                begin + timedelta(days=self.number("days", 1, _MOST_DAYS))
                if "days" in self
                else self.moment("not_after")
            )
        except OverflowError:
            raise self.error(
                "days", say("the validity would end after the year 9999")
            ) from None
        if end <= max(begin, now):
            message = say("the validity would end at {end}, but must end after {begin}")
            raise self.error(self.end_key, message.format(end=end, begin=max(begin, now)))
        return begin, end


# --- Values. Each parser raises ParseError. ---


def one_of(choices: Iterable[str]) -> Callable[[str], str]:
    known = tuple(choices)

    def parse(text: str) -> str:
        if text not in known:
            message = say("{value} is not one of these: {choices}")
            raise ParseError(message.format(value=text, choices=known))
        return text

    return parse


def parse_subject(text: str) -> x509.Name:
    """Parse a name in the format of RFC 4514, allowing quotes and spaces around separators."""
    escaped = _QUOTED.sub(_without_quotes, f",{text}")
    tight = _SEPARATOR.sub(lambda part: part[1] or f"{part[2]}{part[3].upper()}=", escaped)[1:]
    attributes = {label.upper(): oid for label, oid in _ATTRIBUTES.items()}
    try:
        name = x509.Name.from_rfc4514_string(tight, attributes)
    except (ValueError, TypeError) as error:
        message = say(
            "it must be a name such as CN=Example Root,O=Example,C=DE, with at most 64 bytes"
            " in CN, two letters in C, and a backslash before a comma or plus sign in a value"
        )
        raise ParseError(message) from error
    return check_subject(name)


def _without_quotes(match: re.Match[str]) -> str:
    """Rewrite a quoted value, as OpenSSL prints ``O = "Example, Inc."``, with backslashes."""
    if not match[1]:
        return match[0]
    return match[1] + _SPECIAL.sub(lambda part: part[1] or f"\\{part[0]}", match[2])


def _with_commas(text: str) -> str:
    """Rewrite a name such as ``/C=DE/O=Example, Inc.`` with commas, in the same order."""

    def replace(match: re.Match[str]) -> str:
        part = match[0]
        if part[0] == "/":
            return "," + part[1:] if part[1:] else ""
        return "/" if part == "\\/" else part if part[1:] else f"\\{part}"

    return _SLASH_PARTS.sub(replace, text.strip()).removeprefix(",")


def _is_backwards(name: x509.Name) -> bool:
    """Return whether a name's first encoded attribute is more specific than its last."""
    items = [item for item in name if item.oid in _LEVELS]
    if len({item.oid for item in items}) == 1 and items[0].oid != NameOID.COMMON_NAME:
        items = list(name)  # any other attribute then identifies the holder, as CN does
    if len(name.rdns) == 1 or not items:
        return False
    first = items[0]
    last = items[-1]
    if first.oid == last.oid == NameOID.DOMAIN_COMPONENT:
        is_top = [bool(_TOP_LEVEL_DOMAIN.fullmatch(str(item.value))) for item in (first, last)]
        return is_top == [False, True]
    start, end = ((*_LEVELS, item.oid).index(item.oid) for item in (first, last))
    return start > end


def is_whole_subject(text: str) -> bool:
    """Return whether text that should be one attribute's value starts like a whole subject."""
    return _SLASH.match("/" + text.strip().removeprefix("/")) is not None


def check_subject(name: x509.Name) -> x509.Name:
    for item in name:
        value = item.value
        attribute = item.rfc4514_attribute_name
        if not isinstance(value, str):
            continue
        if len(value) > _LONGEST.get(item.oid, len(value)):
            message = say("{attribute} in the subject is longer than {limit} characters")
            raise ParseError(message.format(attribute=attribute, limit=_LONGEST[item.oid]))
        # Persian and Indian scripts need the joiner and the non-joiner.
        is_printable = is_one_line(re.sub("[\u200c\u200d]", "", value))
        if not is_printable or not re.fullmatch(_PATTERNS.get(item.oid, ".+"), value):
            message = say('the subject cannot have "{value}" as its {attribute}')
            raise ParseError(message.format(attribute=attribute, value=value))
    return name


def is_dns_name(text: str) -> bool:
    return len(text) <= _MAX_DNS_NAME and _DNS_NAME.fullmatch(text) is not None


def parse_domain(text: str) -> str:
    if not is_dns_name(text):
        message = say(
            "{value} is not a DNS name such as example.com; write international names in"
            " their xn-- form"
        )
        raise ParseError(message.format(value=text))
    return text.lower()


def parse_host(text: str) -> str:
    """Parse a DNS name whose first label may be a wildcard."""
    is_wildcard = text.startswith("*.") and is_dns_name(f"x{text[1:]}")
    return text.lower() if is_wildcard else parse_domain(text)


def parse_ip_address(text: str) -> IPv4Address | IPv6Address:
    if "%" not in text:  # a certificate cannot store a zone
        with suppress(ValueError):
            return ip_address(text)
    raise ParseError(say("{value} is not an IP address such as 192.0.2.1").format(value=text))


def parse_email_address(text: str) -> str:
    local_part, _at, domain = text.rpartition("@")
    if _LOCAL_PART.fullmatch(local_part) and is_dns_name(domain):
        with suppress(ValueError):
            return x509.RFC822Name(text).value
    message = say("{value} is not an email address such as name@example.com")
    raise ParseError(message.format(value=text))


def parse_uri(text: str) -> str:
    if _URI.fullmatch(text):
        return text
    raise ParseError(
        say("{value} is not a URI such as spiffe://example.com/a").format(value=text)
    )


def parse_url(text: str) -> x509.UniformResourceIdentifier:
    url = _URL.fullmatch(text)
    if len(urls := split_urls(text)) > 1:
        raise ParseError(
            say("write several URLs as a list: {urls}").format(urls=toml_value(urls))
        )
    if url and (not url["host"] or is_dns_name(url["host"]) or _is_address(url["host"])):
        return x509.UniformResourceIdentifier(text)
    if _URL.fullmatch(text.strip().replace(" ", "%20")) and " " in text.strip():
        raise ParseError(
            say("{value} is not a URL; write each space as %20").format(value=text)
        )
    message = say("{value} is not a URL such as http://pki.example.com/root.crl")
    raise ParseError(message.format(value=text))


def split_urls(text: str) -> list[str]:
    """Split URLs that are separated by spaces or commas. An LDAP URL keeps its own commas."""
    return [url for url in _BETWEEN_URLS.split(text.strip()) if url]


def _is_address(host: str) -> bool:
    try:
        IPv6Address(host[1:-1]) if host.startswith("[") else IPv4Address(host)
    except ValueError:
        return False
    return True


def parse_oid(text: str) -> x509.ObjectIdentifier:
    with suppress(ValueError):
        if _OID.fullmatch(text):
            return x509.ObjectIdentifier(text)
    raise ParseError(say("{value} is not an OID such as 2.23.140.1.2.1").format(value=text))
