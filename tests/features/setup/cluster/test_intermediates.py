# SPDX-License-Identifier: Apache-2.0
"""A hardware certificate's file may contain intermediate CAs, which are checked too."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.cluster import reading
from approver_gui.features.setup.cluster.chains import check_certificates
from tests.features.setup.cluster.certificate_builders import (
    CA,
    LIMITED,
    MANUFACTURER_NAME,
    NOW,
    hsm_certificates,
    hsm_name,
    is_ca,
    key,
    key_usage,
    name,
    trust_in,
)
from tests.features.setup.cluster.intermediates import (
    INTERMEDIATE_NAME,
    an_intermediate,
    with_intermediates,
)


def remarks(files):
    findings = check_certificates(files, trust_in(files), NOW)
    return {finding.check_id: finding.mark for finding in findings if finding.mark != "good"}


def test_intermediate_is_accepted_in_any_order_and_with_the_root():
    files, middle = with_intermediates(b""), an_intermediate()
    hardware, root = files.aws_hardware, files.aws_root
    for bundle in (hardware + middle, middle + hardware, root + hardware + middle):
        assert remarks(replace(files, aws_hardware=bundle)) == {}
        assert reading.clean_with_intermediates(bundle, "file") == hardware + middle


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"signer": key("stranger")}, {"C7": "stop"}),
        ({"key": key("stranger")}, {"C7": "stop"}),
        ({"issuer": name({"CN": "Another root"})}, {"C6": "stop"}),
        ({"extensions": ()}, {"C6": "stop"}),
        ({"extensions": (is_ca(False),)}, {"C6": "stop"}),
        ({"extensions": (is_ca(True), key_usage(0x80))}, {"C6": "stop"}),
        ({"extensions": (*CA, LIMITED)}, {"C6": "stop"}),
        ({"digest": "SHA-1"}, {"C11": "stop"}),
        ({"ends": NOW - timedelta(days=1)}, {"C8": "doubt"}),
        ({"begins": NOW + timedelta(minutes=5)}, {"C9": "note"}),
        ({"begins": NOW + timedelta(hours=1)}, {"C9": "stop"}),
    ],
)
def test_faulty_intermediate_is_reported(changes, expected):
    assert remarks(with_intermediates(an_intermediate(**changes))) == expected


def test_another_hsm_cannot_act_as_an_intermediate():
    other_hsm = hsm_name(serial="5.3G9999")
    assert remarks(with_intermediates(an_intermediate(subject=other_hsm), other_hsm)) == {
        "C6": "stop"
    }


@pytest.mark.parametrize(("path_length", "expected"), [(1, {}), (0, {"C6": "stop"})])
def test_path_length_constraint_limits_the_number_of_intermediate_cas(path_length, expected):
    upper_name, limit = name({"CN": "Upper"}), is_ca(True, path_length=path_length)
    upper = an_intermediate(subject=upper_name, key=key("upper"), extensions=(limit,))
    lower = an_intermediate(issuer=upper_name, signer=key("upper"))
    assert remarks(with_intermediates(lower + upper)) == expected


def test_chains_must_not_share_an_intermediate_key():
    issued = {"issuer": INTERMEDIATE_NAME, "signer": key("intermediate")}
    files = hsm_certificates(aws_hardware=issued, manufacturer_hardware=issued | {"serial": 2})
    second = an_intermediate(issuer=MANUFACTURER_NAME, signer=key("maker"))
    files = replace(
        files,
        aws_hardware=files.aws_hardware + an_intermediate(),
        manufacturer_hardware=files.manufacturer_hardware + second,
    )
    assert remarks(files) == {"C3": "stop"}
