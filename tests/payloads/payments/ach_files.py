# SPDX-License-Identifier: Apache-2.0
"""Builds NACHA files with correct control records."""

OWN_BANK, BANK, OTHER_BANK = "091000019", "021000021", "121000248"


def entry(name, cents, code=22, *, account="", bank=BANK, addenda=(), number="", raw=""):
    """Return an entry detail record and its addenda. ``raw`` replaces positions 40 to 76."""
    account = account or str(sum(name.encode()) * 7919)
    receiver = raw or f"{number:15}{name:22}"
    detail = f"6{code}{bank}{account:17}{cents:010}{receiver:37}  {int(bool(addenda))}"
    extra = [f"705{text:80}{at:04}0000001" for at, text in enumerate(addenda, 1)]
    return [f"{detail}{OWN_BANK[:8]}0000001", *extra]


def _controls(records, count_width):
    details = [record for record in records if record[0] == "6"]
    count = sum(record[0] in "67" for record in records)
    entry_hash = str(sum(int(record[3:11]) for record in details))[-10:].zfill(10)
    debit = sum(int(record[29:39]) for record in details if record[2] in "56789")
    credit = sum(int(record[29:39]) for record in details if record[2] in "01234")
    return f"{count:0{count_width}}{entry_hash}{debit:012}{credit:012}"


def batch(*entries, kind="PPD", service=200, day="360415", text="PAYROLL"):
    records, end = [record for group in entries for record in group], f"{OWN_BANK[:8]}0000001"
    return [
        f"5{service}{'ROWAN WORKS':36}1234567890{kind}{text:16}{day:9}1{end}",
        *records,
        f"8{service}{_controls(records, 6)}{'1234567890':35}{end}",
    ]


def records_of(*batches):
    body = [record for group in batches for record in group]
    blocks = (len(body) + 11) // 10
    records = [
        f"101 {OWN_BANK}12345678903604130930A094101{'FIRST BANK':23}{'ROWAN WORKS':31}",
        *body,
        f"9{len(batches):06}{blocks:06}{_controls(body, 8)}".ljust(94),
    ]
    return records + ["9" * 94] * (blocks * 10 - len(records))


def joined(records, end="\n"):
    return "".join(record + end for record in records).encode()


def ach_file(*batches):
    return joined(records_of(*batches))
