# SPDX-License-Identifier: Apache-2.0
"""Sample bank accounts, and small payment files that contain them."""

import json

from approver_gui.payloads.readers import build_preview
from tests.payloads.real_life import OTHER_IBAN, OWN_IBAN, Payment, iban, order, payer, payment

VALID_IBAN = iban(7)
CHASE_ROUTING, BOFA_ROUTING = "021000021", "121000358"
QR_IBAN, SWISS_IBAN = "CH4431999123000889012", "CH5800791123000889012"
QR_REFERENCE = "210000000003139471430009017"
TRANSMISSION_LINE = "$$ADD ID=ROWAN BID='ACH'"
GERMAN_IBAN, MISTYPED_IBAN = "DE89370400440532013000", "DE89370400440532013001"
ALGERIAN_IBAN = "DZ580002100001113000000570"  # Algeria is not in the registry.


def numbered_iban(number: int) -> str:
    """Return a valid German IBAN with this account number."""
    account = f"37040044{number:010}"
    return f"DE{98 - int(f'{account}131400') % 97:02}{account}"


def salary_rows(count: int) -> list[Payment]:
    return [
        (f"Person {n}", numbered_iban(n), f"{n * 50}.00", "EUR", "")
        for n in range(1, count + 1)
    ]


def xml_with_account(account: str, own: str = OWN_IBAN) -> bytes:
    return order(payer(own) + payment("Acme") + payment("Bolt", f"<IBAN>{account}</IBAN>"))


def csv_with_account(account: str, own: str = OWN_IBAN, heading: str = "IBAN") -> bytes:
    rows = f"Acme;{OTHER_IBAN};10.00;{own}\nBolt;{account};20.00;{own}\n"
    return f"Name;{heading};Amount;Payer IBAN\n{rows}".encode()


def json_with_account(account: str, own: str = OWN_IBAN) -> bytes:
    rows = [
        {"name": "Acme", "iban": OTHER_IBAN, "amount": "10.00"},
        {"name": "Bolt", "iban": account, "amount": "20.00"},
    ]
    return json.dumps({"payer_iban": own, "payments": rows}).encode()


def account_warnings(data: bytes) -> list[str]:
    return [*map(str, build_preview(data).doubts)]


def routed_csv(*numbers: str, heading: str = "Routing Number", currency: str = "") -> bytes:
    """Return a payment file with one payment to each routing number."""
    rows = (f"Firm {at};{it};77001234{at};10.00 {currency}\n" for at, it in enumerate(numbers))
    return f"Payee;{heading};Account No;Amount\n{''.join(rows)}".encode()


def routed_payees(*numbers: str) -> bytes:
    rows = (f"Firm {at};{it};77001234{at}\n" for at, it in enumerate(numbers))
    return f"Payee;ABA;Account No\n{''.join(rows)}".encode()
