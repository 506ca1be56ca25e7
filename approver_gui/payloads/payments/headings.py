# SPDX-License-Identifier: Apache-2.0
"""Recognises the meaning of headings, JSON keys and row labels in payment lists.

English and German are covered, and the common French, Dutch, Spanish and Italian terms.
Patterns are matched against lower-case words without accents, separated by single spaces.
"""

import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum, IntEnum, auto
from functools import lru_cache

from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.dates import column_readings

_LONGEST_HEADING = 120


class ColumnRole(Enum):
    """The kind of data in a column, according to its heading."""

    UNKNOWN = auto()
    NAME = auto()
    FIRST_NAME = auto()
    LAST_NAME = auto()
    ACCOUNT = auto()
    BANK_CODE = auto()
    ROUTING = auto()  # an intermediary or ultimate party
    AMOUNT = auto()
    SCALE = auto()  # an exponent or a fraction that is separate from the amount
    CURRENCY = auto()
    REFERENCE = auto()
    DUE = auto()
    ROW_ID = auto()
    OTHER = auto()  # known not to be an amount, such as a postcode


_PARTY_ROLES = (
    ColumnRole.NAME,
    ColumnRole.FIRST_NAME,
    ColumnRole.LAST_NAME,
    ColumnRole.ACCOUNT,
)


class AmountRank(IntEnum):
    """The likelihood that a column of amounts contains the amount that is paid."""

    NONE = 0
    SECONDARY = 1  # tax, fee, balance
    QUALIFIED = 2  # net, gross, invoice amount
    TOTAL = 3  # total, sum, value
    PLAIN = 4  # amount
    PAID = 5  # amount to pay


@dataclass(frozen=True, slots=True)
class ColumnHeading:
    """The meaning of a column heading, such as the column's role and currency."""

    words: str
    role: ColumnRole
    rank: AmountRank = AmountRank.NONE
    is_payer: bool = False  # whether it names the paying side
    is_payee: bool = False  # whether it explicitly names the receiving side
    currency: str = ""
    is_minor_unit: bool = False


def _any(pattern: str) -> re.Pattern[str]:
    """Compile a pattern in which ``<`` and ``>`` are the start and the end of a word."""
    return re.compile(pattern.replace("<", r"\b").replace(">", r"\b"))


_PAYER = _any(
    r"<(?:payer|debtor|dbtr|debit|from|own|our|sender|source|ordering|originator|remitter"
    r"|funding|von|debiteur|emetteur|donneur|ordenante|ordinante|origen)>"
    r"|auftraggeber|auftragskonto|<zahler|zahlungspflichtig|absender|<eigen|belast"
    r"|opdrachtgever|addebito"
)
EXPLICIT_PAYEE = _any(
    r"payee|benefici|recipient|receiver|empfa?e?nger|begue?nstigt|ontvanger|destinata"
)
_PAYEE = _any(
    rf"{EXPLICIT_PAYEE.pattern}|creditor|<cdtr>|counterpart|<(?:to|an|destination)>|holder"
    r"|inhaber|titula|intestatario|tegenrekening|creancier|acreedor"
    r"|zahlungsbeteiligt"
)
SUPPLIER = _any(
    r"supplier|vendor|merchant|kreditor|lieferant|fournisseur|leverancier|crediteur|proveedor"
    r"|fornitore|fornecedor|leverant|leverand|dostawca|kontrahent"
)
COMPANY = _any(
    r"company|firma|firmenname|unternehmen>|unternehmensname|organi[sz]ation|business name"
    r"|ragione sociale|raison sociale|razon social|razao social|<societe>|entreprise"
    r"|<empresa>|azienda|bedrijf(?:snaam)?>|handelsnaam|legal name|trading name"
)
CONTACT = _any(
    r"contact|[ck]ontakt|ansprech|attention|<attn>|bearbeiter|manager|buyer|approver"
    r"|contatto|interlocut|referente"
)
PAYROLL = _any(r"employee|mitarbeiter|<personal|<pers n|salary|gehalt|lohn|net pay")
_NAME = _any(
    r"name|<(?:nm|who|nom|naam|nombre|nome|namn|navn|nazwa|owner|person|customer|kunde|member|partner)>"
    rf"|employee|mitarbeiter|mitglied|{SUPPLIER.pattern}|{COMPANY.pattern}"
)
_NOT_A_NAME = _any(
    r"bank|banque|banco|banca|institut|agent|<agt>|user|file|datei|product|scheme"
    r"|category|kategorie|group$|gruppe|<class"
)
_REMARK = re.compile(r"([^(\[]+)[(\[](.*)")
_FIRST_NAME = _any(r"(?:first|given|fore) ?name|vorname|prenom|voornaam")
_LAST_NAME = _any(
    r"(?:last|family|sur) ?name|nachname|familienname|nom de famille|achternaam|apellido"
    r"|cognome"
)
_ACCOUNT = _any(
    r"iban|account|<acc?t>|<acc>|<a c>|konto|<kto|<compte>|rekening|<cuenta>|<conto>|<rib>"
    r"|<clabe>|wallet|bankverbindung"
)
ACCOUNT_NUMBER = _any(r"iban|bank|wallet|clabe|<rib>|<n[or]?>|num|(?:konto|kto|rekening)nr")
_NOT_AN_ACCOUNT = _any(
    r"name|<nm>|naam|holder|owner|inhaber|titula|intestatario|houder|manager|accounting"
    r"|bezeichnung|stand>|account (?:ref|particulars)|bank account code"
)
LEDGER = _any(
    r"gegenkonto|sachkonto|ledger|<gl>|<soll|<haben|^debit$|^credit$|balance|saldo|buchung"
    r"|journal|category|kategorie"
)
_BANK_CODE = _any(
    r"<bic|swift|routing|sort ?code|bank ?code|branch ?code|blz|bankleit|<(?:aba|bsb|ifsc)>"
    r"|clearing|transit|code banque|creditor agent$"
)
_ROUTING = _any(r"intermedia|correspondent|korrespondenz|ultimate|<ultmt>|abweichend")
_CURRENCY = _any(
    r"currency|<(?:ccy|curr?|whg|wkz)>|wae?hrung|devise|<munt|moneda|divisa|^valuta$"
)
_DATE = _any(r"date>|datum|<(?:dt|fecha|data|day|tag|time|at|on|am)>|timestamp|buchungstag")
_DUE = _any(
    r"<due>|<exe?c|fae?llig|ausfue?hrung|termin>|wertstellung|echeance|uitvoer|vencimiento"
    r"|scadenza|(?:pay|payment|value) date|zahl(?:ungs)?datum|^(?:date|datum|fecha|data)$"
)
_REFERENCE = _any(
    r"referen|<(?:ref|memo|text|ustrd|rmt|objet|motif|libelle)>|remittance|purpose|description"
    r"|message|narrative|zweck|betreff|mitteilung|buchungstext|communication|omschrijving"
    r"|kenmerk|mededeling|concepto|causale|invoice|rechnung|beleg|factu|fattura"
)
_ID = r"(?:id|uuid|no|nr|num|number|nummer|numero|index|key|n)"
_ROW_ID = _any(
    r"(?:(?:row|line|item|seq|sequence|serial|record|entry|payment|transaction|tx|txn|transfer"
    r"|instruction|end to end|e2e|idempotency|request|lfd|laufende|zeilen?|satz|pmt id end to"
    rf" end|employee|staff|personal|pers) ?)?{_ID}|row|line|pos|position|seq|zeile|lfd"
)
_OTHER = _any(
    rf"<{_ID}$|(?:nummer|nr|code)>|<(?:zip|plz|cap|cp|tel|fax|year|jahr|month|monat|period)>"
    r"|postal|postleit|phone|telefon|mobil|mail|address|adress|street|strasse|version"
    r"|<(?:city|town|ort|country|land|type|typ|art|method|status|terms|count|anzahl)>"
    r"|<(?:rate|kurs|percent|prozent|lat|lon|lng|latitude|longitude|ip)>"
    r"|(?:^|[^m]|[^u]m|\wum)satz>|kostenstelle|cost cent|mandat|birth|geburt"
)
_AMOUNT = _any(r"amount|<amt>|betrag|montant|bedrag|<import[eo]>|<monto>|umsatz|<kwota>")
_TOTAL = _any(r"<(?:totals?|sum|totale|totaal|somme|value|wert|cents)>|summe|gesamt")
_PAID = _any(
    r"(?:pay|payment|transfer|payout|instructed|instd) (?:amount|amt)|payable|to pay|net pay"
    r"|amount (?:due|paid)|zahl(?:ungs)?betrag|auszahlung|ue?berweisung|zu zahlen|a payer"
    r"|te betalen|a pagar|^(?:payment|payout|zahlung)$"
)
NET = _any(r"<net>|<nett?o|<ht>")
GROSS = _any(r"gross|<brut|<ttc>|<lordo>")
_QUALIFIED = _any(
    rf"{NET.pattern}|{GROSS.pattern}|salary|<wages?>|<pay$|gehalt|lohn|salai?r|stipendio"
    r"|^(?:debit|credit|soll|haben)$"
)
_INVOICED = _any(r"invoice|rechnung|factu|fattura|original|local|base|equivalent|<open|offen")
VAT = _any(r"<(?:vat|mwst|ust|tva|btw|iva|gst)>|(?:umsatz|mehrwert)steuer")
_SECONDARY = _any(
    rf"{VAT.pattern}|<(?:tax|taxes|fees?|charges?|costs?|max|min|ytd|previous|average)>|steuer"
    r"|gebue?hr|discount|skonto|rabatt|balance|saldo|kontostand|price|preis|limit|deduction"
    r"|abzug|abzue?ge|bonus|running|cumulative|budget|kosten>"
)
_MINOR_UNIT = _any(r"<(?:cents?|minor|pence|pennies|rappen|centimes|centen|centesimi)>")

_TOTAL_WORD = (
    r"(?:sub|end|gesamt|kontroll|zwischen|teil)?(?:totals?|sum|summen?|gesamt|insgesamt)"
    r"|(?:gesamt|end)betrag|(?:sub|eind)?totaal|(?:sub)?totale|somme|suma|ue?bertrag|checksum"
)
_COUNT_WORD = r"count|anzahl|aantal|lines|rows|records|payments|zahlungen|posten|items"
HAS_TOTAL_WORD = _any(rf"<(?:{_TOTAL_WORD}|{_COUNT_WORD}|zu zahlen|to pay|a payer)>")
IS_COUNT = _any(r"<(?:count|anzahl|aantal|number of|lines|rows|records|nb of txs)>")
IS_SUBTOTAL = _any(r"<(?:sub|zwischen|teil|sous|ue?bertrag|parziale|page|seite)")
IS_GRAND_TOTAL = _any(r"<(?:grand|gesamt|end|eind|insgesamt|general|overall|control|kontroll)")
_TOTAL_LABEL = _any(
    rf"(?:(?:grand|sub|sous|control|batch|montant|importe) )?(?:{_TOTAL_WORD}|betrag)"
    rf"(?: (?:sum|summe|amount|betrag|net|gross|netto|brutto|general|generale|due|{_COUNT_WORD}"
    r"))?"
)


def words_of(text: str) -> str:
    """Normalise a heading: ``Payee_IBAN`` and ``payeeIban`` give the same words."""
    spaced = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", text[-_LONGEST_HEADING:]).replace("#", " no ")
    plain = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFKD", spaced.casefold()))
    return " ".join(re.findall(r"[^\W_]+", plain))


def is_total_label(text: str) -> bool:
    """Return whether a cell is the label of a total, such as ``Total (EUR)``.

    A company name that contains such a word does not count.
    """
    tokens = words_of(re.split("[:(]", text[:_LONGEST_HEADING])[0]).split()
    label = " ".join(word for word in tokens if not amounts.currency_of(word))
    return bool(_TOTAL_LABEL.fullmatch(label))


def classify(text: str) -> ColumnHeading:
    """Return the meaning of a column heading or of a path of JSON keys."""
    return _classify(text[-_LONGEST_HEADING:])


@lru_cache(maxsize=4096)
def _classify(text: str) -> ColumnHeading:
    heading = words_of(text)
    role = _role(heading)
    rank = AmountRank.NONE
    currency = amounts.currency_in(text)
    if role in (ColumnRole.OTHER, ColumnRole.REFERENCE) and (parts := _REMARK.match(text)):
        # A remark, as in "Name (address type)", does not change what a name or account is.
        own, remark = _role(words_of(parts[1])), words_of(parts[2])
        if own in _PARTY_ROLES and (_ACCOUNT.search(remark) or not _NOT_A_NAME.search(remark)):
            role = own
    if "%" in text:
        role = ColumnRole.OTHER
    elif role is ColumnRole.AMOUNT:
        rank = _rank(heading)
    elif role is ColumnRole.UNKNOWN and amounts.currency_of(text):
        role = ColumnRole.AMOUNT
        rank = AmountRank.PLAIN
    is_payee = bool(_PAYEE.search(heading))
    is_payer = bool(_PAYER.search(heading)) and not EXPLICIT_PAYEE.search(heading)
    is_minor_unit = bool(_MINOR_UNIT.search(heading))
    return ColumnHeading(
        heading, role, rank, is_payer, is_payee and not is_payer, currency, is_minor_unit
    )


def _role(heading: str) -> ColumnRole:
    last = heading.rpartition(" ")[2]
    is_amount = bool(_AMOUNT.search(heading))
    is_dated = bool(_DATE.search(last) or re.match("date|fecha|data di|datum", heading))
    is_other = bool(_OTHER.search(last if is_amount else heading))
    is_account = _ACCOUNT.search(heading) and not _NOT_AN_ACCOUNT.search(heading)
    is_party = _NAME.search(heading) or _PAYEE.search(heading) or _PAYER.fullmatch(heading)
    is_money = bool(_rank(heading)) and not (is_other or is_dated)
    rules = (
        (validity_kind(heading), ColumnRole.OTHER),
        (
            _CURRENCY.search(last if is_amount else heading) and " in " not in heading,
            ColumnRole.CURRENCY,
        ),
        (last in ("scale", "exponent", "decimals", "nanos"), ColumnRole.SCALE),
        (is_money and is_amount, ColumnRole.AMOUNT),
        (_ROUTING.search(heading), ColumnRole.ROUTING),
        (_BANK_CODE.search(heading) and "iban" not in heading, ColumnRole.BANK_CODE),
        ("iban" in heading, ColumnRole.ACCOUNT),
        (is_money and (_SECONDARY.search(heading) or _TOTAL.search(last)), ColumnRole.AMOUNT),
        (is_account and not re.search(r"(?:type?|art|status|date)$", last), ColumnRole.ACCOUNT),
        (_DUE.search(heading) and not is_money, ColumnRole.DUE),
        (is_dated, ColumnRole.OTHER),
        (_ROW_ID.fullmatch(heading), ColumnRole.ROW_ID),
        (re.fullmatch("(?:name|naam) (?:description|omschrijving)", heading), ColumnRole.NAME),
        (_REFERENCE.search(heading) and not _rank(last), ColumnRole.REFERENCE),
        (is_other, ColumnRole.OTHER),
        (is_money, ColumnRole.AMOUNT),
        (_FIRST_NAME.search(heading) and not _LAST_NAME.search(heading), ColumnRole.FIRST_NAME),
        (_LAST_NAME.search(heading), ColumnRole.LAST_NAME),
        (is_party, ColumnRole.OTHER if _NOT_A_NAME.search(heading) else ColumnRole.NAME),
    )
    return next((role for applies, role in rules if applies), ColumnRole.UNKNOWN)


def _rank(heading: str) -> AmountRank:
    is_amount = _AMOUNT.search(heading)
    is_total = _TOTAL.search(heading)
    is_inclusive = re.search(r"\bin[ck]l", heading)  # as in "Amount incl. VAT"
    rules = (
        (_SECONDARY.search(heading) and not is_inclusive, AmountRank.SECONDARY),
        (_PAID.search(heading), AmountRank.PAID),
        (_QUALIFIED.search(heading), AmountRank.QUALIFIED),
        ((is_amount or is_total) and _INVOICED.search(heading), AmountRank.QUALIFIED),
        (is_amount and not re.search("total|gesamt", heading), AmountRank.PLAIN),
        (is_amount or is_total, AmountRank.TOTAL),
    )
    return next((rank for applies, rank in rules if applies), AmountRank.NONE)


# --- The columns of a payee list that mark an account as expired or blocked ---

# Any other word, as in "Contract valid until", means that a column is not about payments.
_SUBJECT = re.compile(
    r"\b(?:bank|account|iban|details?|vendor|supplier|payee|employee|payments?|posting|central"
    r"|is|for|date|flag|indicator|bankverb(?:indung)?|kennz(?:eichen)?|zentrale|datum|nr|no)\b"
    r"|\b(?:(?:bank)?konto|kreditor(?:en)?|lieferant(?:en)?|zahl(?:ungs)?|buchungs)|[0-9]+"
)
_BLOCKED = (
    "block(?:ed)?|locked|inactive|disabled|archived|deleted|closed|expired|suspended"
    "|(?:on )?hold|(?:marked )?deletion|gesperrt|sperre|inaktiv|deaktiviert|archiviert"
    "|geloe?scht|abgelaufen|geschlossen|erloschen|ungue?ltig|loe?schvormerkung"
)
_ACTIVE = "active|enabled|valid|aktiv|gue?ltig"
_KINDS = re.compile(
    "(?P<until>(?:valid(?:ity)?|effective|active) ?(?:to|until|till|thru|through|end)|end"
    "|expir(?:y|es|ation)(?: on)?|gue?ltig ?bis|gue?ltigkeitsende|ablauf(?:datum)?|kobis)"
    f"|(?P<blocked_until>(?:{_BLOCKED}) (?:until|bis))"
    f"|(?P<blocked>{_BLOCKED}|sperr|sperz|loevm)|(?P<active>{_ACTIVE})|(?P<status>status)"
)
_NO = re.compile(r"no?|nein|f|false|falsch|0|(?:not|nicht) .*")
_UNSET = re.compile(r"[\W_]*|_x0020_|none|keine?|n/a|null|fre[ei]\b.*|unblocked|ok")
_DAY_FIRST = re.compile("([0-9]{1,2})([0-9]{2})((?:19|20)[0-9]{2}|9999)")  # as DATEV writes it
_EARLIEST = date(1971, 1, 1)  # Databases use earlier dates for "no date".
BLOCKED = date.min
"""The last valid day of a blocked account."""


def validity_kind(heading: str) -> str | None:
    """Return the group of ``_KINDS`` for a heading's words, or None for any other column."""
    rest = " ".join(_SUBJECT.sub(" ", heading).split())
    match = _KINDS.fullmatch("blocked" if heading == "zahls" else rest)
    return match.lastgroup if match else None


def _dates(cells: Iterable[str]) -> dict[str, date]:
    """Return the latest date that each cell can mean."""
    texts = {
        cell: ".".join(parts.groups()) if (parts := _DAY_FIRST.fullmatch(cell)) else cell
        for cell in cells
    }
    readings = column_readings(texts.values())
    return {
        cell: max(reading[text] for reading in readings)
        for cell, text in texts.items()
        if text in readings[0]
    }


def _number(heading: str) -> int:
    return int(digits[0]) if (digits := re.search("[0-9]{1,2}", heading)) else 0


class Validity:
    """The last valid day of the accounts in a list. "Blocked 2" applies only to "IBAN 2".

    Attributes:
        unreadable: The cells in which a date was expected but not recognised.
    """

    def __init__(
        self, titles: Sequence[str], rows: Sequence[Sequence[str]], today: date
    ) -> None:
        self._titles = titles
        self._columns: list[tuple[int, int, dict[str, date]]] = []
        self.unreadable: list[str] = []
        kinds = {at: kind for at, title in enumerate(titles) if (kind := validity_kind(title))}
        is_datev = any("adressattyp" in title for title in titles)
        for index, kind in kinds.items():
            cells = dict.fromkeys(row[index] for row in rows)
            if kind.endswith("until"):
                dates = _dates(cells)
                self.unreadable += [
                    it for it in cells if it not in dates and re.search("[1-8]", it)
                ]
                days = {cell: day for cell, day in dates.items() if day >= _EARLIEST}
                if kind == "blocked_until":
                    days = {cell: BLOCKED for cell, day in days.items() if day >= today}
            else:
                days = {it: BLOCKED for it in cells if _is_blocked(kind, it, is_datev=is_datev)}
            has_second = f"{titles[index]} 2" in titles
            self._columns.append((index, _number(titles[index]) or int(has_second), days))

    def last_day(self, row: Sequence[str], account_column: int) -> date:
        """Return ``BLOCKED``, an expiry date, or ``date.max`` if the account has neither."""
        own = (0, _number(self._titles[account_column]) or 1) if self._columns else ()
        days = (it.get(row[index]) for index, number, it in self._columns if number in own)
        return min(filter(None, days), default=date.max)


def _is_blocked(kind: str, cell: str, *, is_datev: bool) -> bool:
    text = cell.casefold().replace("\u00f6", "o").replace("\u00fc", "u")
    if kind == "blocked":  # Any code counts, such as SAP's "A" or Business Central's "Payment".
        return not (_NO.fullmatch(text) or _UNSET.fullmatch(text) or re.match(_ACTIVE, text))
    if re.match(rf"(?:{_BLOCKED}|(?:not|nicht) (?:{_ACTIVE}))\b", text):
        return True
    return bool(_NO.fullmatch(text)) if kind == "active" else is_datev and text == "0"
