# SPDX-License-Identifier: Apache-2.0
"""Tests for key profiles and baselines, and the checks that use them."""

from dataclasses import replace
from decimal import Decimal

import pytest

from approver_gui.coins.networks import AssetNames, EthereumNetwork
from approver_gui.errors import RefusedError
from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profiles.editing import read_baseline_files
from approver_gui.flows.approving.profiles.options import ProfileChange, ProfileOptionError
from approver_gui.flows.approving.profiles.setup_test_file import setup_test
from approver_gui.payloads.formats import Purpose
from approver_gui.tokens.sheet import SheetCluster, SheetKey
from tests.builders import (
    NOW,
    a_login_token,
    a_registration_token,
    a_service_token,
    approval_data,
)
from tests.coins.wallet import ethereum_payment
from tests.flows.approving.operation import (
    CREATE_USER,
    FEBRUARY,
    MARCH,
    Request,
    march,
    open_next,
    paying,
    without_sheet,
)
from tests.flows.approving.profile_steps import (
    PROFILE_KEY,
    approve_request,
    set_profile,
    urgent_texts,
)
from tests.flows.approving.transactions import Transaction
from tests.payloads.real_life import SUPPLIERS, a_web_token, payments, to_be_signed

CERTIFICATE = Request(to_be_signed(), "server.tbs")
SETUP_TEST = Request(*reversed(setup_test("cluster-abc234", NOW)))
NAME, ACCOUNT = SUPPLIERS[0][:2]
OTHER_ACCOUNT = "DE89370400440532013000"
USDC = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"


def learn(approver, *contents):
    paths = [approver.folder / f"baseline-{at}" for at in range(len(contents))]
    for path, content in zip(paths, contents, strict=True):
        path.write_bytes(content)
    return approver.flow.profiles.learn(PROFILE_KEY, read_baseline_files(paths), NOW)


def marks(opened, check_id):
    return [it.mark for it in opened.findings if it.check_id == check_id and it.mark != "note"]


def test_file_with_another_purpose_gets_one_urgent_warning(approver):
    set_profile(approver)
    approve_request(approver, FEBRUARY)
    opened = open_next(approver, CERTIFICATE)
    assert urgent_texts(opened) == ["Wrong purpose: so far, the key was for payments"]
    assert marks(opened, "S10").count("doubt") == 1
    assert "good" not in marks(opened, "S10")


@pytest.mark.parametrize(
    ("purpose", "honest"),
    [(Purpose.PAYMENTS, MARCH), (Purpose.ANY, CERTIFICATE), (Purpose.PAYMENTS, SETUP_TEST)],
)
def test_file_that_fits_the_purpose_gets_no_warning(approver, purpose, honest):
    set_profile(approver, purpose=purpose)
    assert "doubt" not in marks(open_next(approver, honest), "S10")


@pytest.mark.parametrize("is_created_first", [True, False])
@pytest.mark.parametrize(
    ("requests", "purpose"),
    [
        ((SETUP_TEST,), None),
        ((SETUP_TEST, MARCH), Purpose.PAYMENTS),
        ((CERTIFICATE,), Purpose.CERTIFICATES),
        ((Request(a_web_token(), "a.jwt"),), Purpose.ANY),
        ((Request(b"Release notes\n", "a.txt"),), Purpose.RELEASES),
    ],
)
def test_approvals_set_the_purpose(approver, requests, purpose, is_created_first):
    if is_created_first:
        set_profile(approver)
    for request in requests:
        approve_request(approver, request)
    assert (approver.flow.profiles.find(PROFILE_KEY).profile is not None) is is_created_first
    assert set_profile(approver).purpose is purpose


def test_mixed_history_gives_any_purpose(approver):
    approve_request(approver, MARCH)
    approve_request(approver, CERTIFICATE)
    assert set_profile(approver).purpose is Purpose.ANY


def test_first_decision_creates_a_profile_that_later_ones_do_not_change(approver):
    approver.flow.creates_profiles = True
    approver.flow.record_rejection(open_next(approver, FEBRUARY), "Not agreed")
    assert open_next(approver).profile.purpose is None
    approve_request(approver, MARCH)
    approve_request(approver, CERTIFICATE)
    assert open_next(approver).profile.purpose is Purpose.PAYMENTS


@pytest.mark.parametrize("sent", [MARCH, without_sheet()])
@pytest.mark.parametrize(("requester", "mark"), [("user9", "good"), ("user8", "stop")])
def test_requester_must_be_the_one_in_the_profile(approver, sent, requester, mark):
    set_profile(approver, requester=requester)
    assert marks(open_next(approver, sent), "T16") == [mark]


UNDECODABLE = a_service_token(data=b"unknown")
OTHER_KEY = SheetKey("0x999", "other-key", b"b" * 32)
OTHER_CLUSTER = SheetCluster("Test", "cluster-xyz567", ())
OWN_KEY = ClusterKey("cluster-abc234", "0x220d", "release-key", (b"a" * 32).hex())


def a_token_for(service, code, key_handle, requester="user9"):
    data = approval_data(service_code=code, key_handle=key_handle, requester=requester)
    reference = f"0x{key_handle:x}" if key_handle else None
    return a_service_token(service=service, key_reference=reference, data=data)


@pytest.mark.parametrize(
    ("sent", "expected"),
    [
        (without_sheet(a_token_for("key-management", 6, 0x220D)), ["stop"]),
        (without_sheet(a_token_for("key-management", 6, 0x220D, "Owner")), ["good"]),
        (march(key=OTHER_KEY), ["stop"]),
        (replace(CREATE_USER, token=a_token_for("key-usage", 5, 0x220D)), ["stop"]),
        (march(key=replace(OTHER_KEY, reference="0x220d")), ["stop"]),
        (march(cluster=OTHER_CLUSTER), ["stop"]),
        (march(cluster=OTHER_CLUSTER, key=replace(OTHER_KEY, reference="0x220d")), ["doubt"]),
        (without_sheet(a_token_for("key-usage", 5, 0x998)), []),
        (replace(march(key=OTHER_KEY), token=a_token_for("key-usage", 5, 0x999)), ["good"]),
        (CREATE_USER, []),
        (without_sheet(a_token_for("cluster", 7, 0, "admin")), []),
        (without_sheet(a_login_token()), []),
        (without_sheet(a_registration_token()), []),
    ],
)
def test_requester_check_follows_the_key_in_the_signed_data(approver, sent, expected):
    other = ClusterKey("cluster-abc234", "0x999", "other-key", (b"b" * 32).hex())
    approver.flow.profiles.set(OWN_KEY, ProfileChange(requester="owner"))
    approver.flow.profiles.set(other, ProfileChange(requester="user9"))
    assert marks(open_next(approver, sent), "T16") == expected


@pytest.mark.parametrize(
    ("token", "expected"),
    [
        (a_token_for("key-usage", 5, 0x220F, "user9"), ["doubt"]),
        (a_token_for("key-usage", 5, 0x220F, "Owner"), []),
        (a_token_for("user", 3, 0, "admin"), []),
    ],
)
def test_unknown_requester_gets_a_warning_if_references_change(approver, token, expected):
    approver.flow.profiles.set(OWN_KEY, ProfileChange(requester="owner"))
    assert marks(open_next(approver, without_sheet(token)), "T16") == expected


def test_keys_with_one_reference_in_two_clusters_can_have_different_requesters(approver):
    other = ClusterKey("cluster-xyz567", "0x220d", "other-key", (b"b" * 32).hex())
    approver.flow.profiles.set(OWN_KEY, ProfileChange(requester="owner"))
    approver.flow.profiles.set(other, ProfileChange(requester="user9"))
    sent = march(cluster=OTHER_CLUSTER, key=replace(OTHER_KEY, reference="0x220d"))
    assert marks(open_next(approver, sent), "T16") == ["good"]
    assert marks(open_next(approver, MARCH), "T16") == ["stop"]


@pytest.mark.parametrize(
    ("sent", "offered"),
    [
        (MARCH, "user9"),
        (without_sheet(), "user9"),
        (CREATE_USER, ""),
        (replace(MARCH, token=UNDECODABLE), ""),
        (march(key=OTHER_KEY), ""),
        (march(requester="user8"), ""),
        (without_sheet(a_token_for("key-usage", 5, 0x220D, "not a name")), ""),
    ],
)
def test_requester_is_offered_only_from_the_signed_data_of_a_key_token(approver, sent, offered):
    assert open_next(approver, sent).offered_requester == offered


@pytest.mark.parametrize(
    "token",
    [
        without_sheet(UNDECODABLE),
        replace(MARCH, token=UNDECODABLE),
        replace(march(key=OTHER_KEY), token=UNDECODABLE),
        replace(CREATE_USER, token=UNDECODABLE),
    ],
)
def test_undecodable_token_is_a_stop_only_if_a_requester_is_set(approver, token):
    set_profile(approver)
    assert marks(open_next(approver, token), "T16") == []
    set_profile(approver, requester="user9")
    assert marks(open_next(approver, token), "T16") == ["stop"]


@pytest.mark.parametrize(
    "baseline",
    [
        payments(SUPPLIERS),
        f"Name,IBAN\n{NAME},{ACCOUNT}\n".encode(),
        f"name;account\n{NAME};{ACCOUNT}\nOther AG;{SUPPLIERS[1][1]}\n".encode(),
        f"Nr;Lieferant;Ort;IBAN;BIC\r\n70001;{NAME};Kiel;{ACCOUNT};BYLADEM1001\r\n".encode(
            "utf-16"
        ),
    ],
)
def test_first_file_is_compared_with_the_baseline_until_it_is_cleared(approver, baseline):
    opened = open_next(approver, paying((NAME, OTHER_ACCOUNT, "90.00", "EUR", "Invoice 900")))
    assert (learn(approver, baseline, baseline), learn(approver, baseline)) == (1, 0)
    assert urgent_texts(approver.flow.refresh(opened)) == [f"Account changed: {NAME}"]
    honest = paying((NAME, ACCOUNT, "90.00", "EUR", "Invoice 900"))
    assert "doubt" not in marks(open_next(approver, honest), "S10")
    assert approver.flow.profiles.clear(PROFILE_KEY)
    assert urgent_texts(approver.flow.refresh(opened)) == []


def test_changed_limit_applies_to_an_open_request(approver):
    learn(approver, payments(SUPPLIERS))
    opened = open_next(approver, paying(("Zeta", OTHER_ACCOUNT, "90.00", "EUR", "Invoice 900")))
    assert marks(opened, "S10") == ["doubt"]
    set_profile(approver, limit="100", cap="300", currency="eur")
    assert marks(approver.flow.refresh(opened), "S10") == []


@pytest.mark.parametrize(
    "other",
    [b"", b"Hello\n", f"Name,IBAN,Amount\nA,{ACCOUNT},5.00\nB,{OTHER_ACCOUNT},1x2\n".encode()],
)
def test_unusable_baseline_file_changes_nothing(approver, other):
    with pytest.raises(RefusedError):
        learn(approver, payments(SUPPLIERS), other)
    assert not (approver.folder / "profiles").exists()


@pytest.mark.parametrize("pattern", ["*.json", "*.jsonl"])
def test_damaged_file_is_a_warning_only_for_its_key(approver, pattern):
    learn(approver, payments(SUPPLIERS))
    (path,) = (approver.folder / "profiles").glob(pattern)
    path.write_bytes(b"{")
    assert any(
        path.name in str(it.words) and it.mark == "doubt" for it in open_next(approver).findings
    )
    assert not approver.flow.profiles.find(replace(PROFILE_KEY, reference="0x1")).damaged


def test_mistyped_iban_in_a_payee_list_is_a_warning(tmp_path):
    mistyped = f"{OTHER_ACCOUNT[:-1]}1"
    (path := tmp_path / "payees.csv").write_text(
        f"Name;IBAN\nAcme;{OTHER_ACCOUNT}\nBolt;{mistyped}\n", encoding="utf-8"
    )
    (file,) = read_baseline_files([path])
    assert [*map(str, file.warnings)] == [
        f"The IBAN in row 3 (Bolt) has wrong check digits: {mistyped}."
    ]


@pytest.mark.parametrize("stored", [slice(-30), slice(-1)])
def test_truncated_baseline_is_damaged(approver, stored):
    learn(approver, payments(SUPPLIERS), payments(SUPPLIERS[:1]))
    (path,) = (approver.folder / "profiles").glob("*.jsonl")
    path.write_bytes(path.read_bytes()[stored])
    assert approver.flow.profiles.find(PROFILE_KEY).damaged == (path,)


@pytest.mark.parametrize("text", ["5000", "5000.00", "5,000.00"])
def test_unambiguous_amount_is_read(approver, text):
    profile = set_profile(approver, limit=text, cap="9000", currency="EUR")
    assert profile.new_payees.limit == Decimal(5000)


@pytest.mark.parametrize(
    "settings",
    [
        *(
            {"limit": it, "cap": "9000", "currency": "EUR"}
            for it in ("5.000", "5,000", "-1", "NaN", "9001")
        ),
        {"limit": "5"},
        {"requester": "user 9"},
        {"chains": ["1=Mine,ETH"]},
        {"tokens": [f"1:{USDC.lower()}=USDC,18"]},
        {"tokens": [f"56:{USDC.replace('A', 'a')}=USDC,6"]},
    ],
)
def test_invalid_setting_changes_nothing(approver, settings):
    with pytest.raises(ProfileOptionError):
        set_profile(approver, **settings)
    assert not (approver.folder / "profiles").exists()


def test_reference_in_two_clusters_needs_the_cluster(approver):
    profiles = approver.flow.profiles
    for name, fingerprint in (("One", b"1" * 32), ("Two", b"2" * 32)):
        sheet = {
            "cluster": SheetCluster(name, f"id-{name}"),
            "key": SheetKey("0x220d", "", fingerprint),
        }
        approve_request(approver, march(**sheet))
    with pytest.raises(ProfileOptionError, match="several clusters"):
        profiles.resolve("0x220D")
    profiles.set(profiles.resolve("0x220d", "One"), ProfileChange(requester="user8"))
    assert open_next(approver, march(**sheet)).profile is None


def test_keys_with_different_fingerprints_get_no_warning_about_a_second_profile(approver):
    profiles = approver.flow.profiles
    profiles.set(ClusterKey("One", "0x220d", "", "11"))
    assert profiles.second_profile_warning(ClusterKey("Two", "0x220d", "", "22")) is None
    assert profiles.second_profile_warning(ClusterKey("Onr", "0x220d", "", ""))


def test_review_names_a_baseline_that_a_second_profile_hides(approver):
    def notes():
        opened = open_next(approver, march(cluster=SheetCluster("Payments", "id-1")))
        return [str(it.words) for it in opened.findings if "was not used" in str(it.words)]

    profiles = approver.flow.profiles
    (path := approver.folder / "baseline").write_bytes(payments(SUPPLIERS))
    files = read_baseline_files([path])
    profiles.learn(profiles.resolve("0x220d", "Paymnets"), files, NOW)
    for typed in (
        "Paymens",
        "Pyments",
        "payments",
    ):  # No profile fits, so the baseline applies.
        profiles.set(profiles.resolve("0x220d", typed))
        assert notes() == []
    profiles.set(key := profiles.resolve("0x220d", "Payments"))
    assert ["another cluster: Paymnets." in note for note in notes()] == [True]
    profiles.learn(key, files, NOW)
    assert notes() == []


def test_named_token_is_known_unless_it_is_built_in():
    other = "0x" + "12" * 20
    names = AssetNames(((1, "Mine", "ABC"),), ((1, USDC, "ABC", 0), (1, other, "XYZ", 2)))
    chain = EthereumNetwork(1, names)
    assert (str(chain.label), str(chain.token(USDC).format(10**6))) == ("Ethereum", "1 USDC")
    assert other in chain.token_contracts
    assert str(chain.token(other).format(150)) == "1.5 XYZ (named by you)"


def test_stored_chain_that_is_now_built_in_opens_and_can_be_saved_again(approver):
    profiles = approver.flow.profiles
    set_profile(approver, chains=["987654=Mine,ABC"])
    (path,) = (approver.folder / "profiles").glob("*.json")
    path.write_text(path.read_text().replace("987654", "137"))
    profiles.set(PROFILE_KEY, ProfileChange(chains=["137=Mine,ABC"], unset=["chain"]))
    transaction = Transaction(ethereum_payment(chain=137), "eip155:137", "payment.txt")
    opened = approver.flow.open(transaction.write(approver.drive)[0])
    assert [chain.name for chain in opened.profile.chains] == ["Mine"]
    assert (marks(opened, "X9"), "1 POL to" in str(opened.question)) == (["good"], True)


def test_named_chain_is_known_and_labelled(approver):
    transaction = Transaction(ethereum_payment(chain=56), "eip155:56", "payment.txt")
    opened = approver.flow.open(transaction.write(approver.drive)[0])
    assert marks(opened, "X9") == ["doubt"]
    set_profile(approver, chains=["56=BNB Chain,BNB"])
    opened = approver.flow.refresh(opened)
    assert marks(opened, "X9") == ["good"]
    assert "BNB (named by you)" in str(opened.question)
