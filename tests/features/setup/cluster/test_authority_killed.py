# SPDX-License-Identifier: Apache-2.0
"""Tests that a CA can be recovered if an operation on it is killed at any step."""

import shutil
from datetime import UTC, datetime

import pytest

from approver_gui.cluster.reading import read_certificate
from approver_gui.features.setup.cluster.authority import AuthorityInventory, CaStore
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore, Protection
from tests.features.setup.cluster.authority_harness import (
    OURS,
    a_certificate,
    a_request,
    pem_of,
)
from tests.keys.stand_ins import FAST_ARGON2, FileBox, a_key, secret
from tests.kill_points import killed_at_every_step

pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")


def authorities_in(folder):
    """Return the CA store as a newly started process would see it."""
    keyring = FileBox(folder / "box")
    clock = lambda: datetime.now(UTC)  # noqa: E731
    keys = KeyStore(folder / "authorities", lambda: keyring, clock, FAST_ARGON2, AUTHORITY)
    return CaStore(folder / "authorities", keys, clock)


def import_one(folder, acknowledge):
    pair = (folder / "key.pem").read_bytes(), (folder / "certificate.pem").read_bytes()
    authorities_in(folder).import_pair(
        *("theirs", pair[0], None, pair[1]), passphrase=secret(), protection=Protection.KEYRING
    )
    acknowledge("imported")


def complete_one(folder, acknowledge):
    authorities_in(folder).complete("theirs", secret(), OURS)
    acknowledge("completed")


def delete_one(folder, acknowledge):
    authorities_in(folder).delete("theirs")
    acknowledge("deleted")


@pytest.fixture
def place(tmp_path):
    """Return a folder that is re-created from ``template`` before every run."""
    template = tmp_path / "template"
    template.mkdir()
    (template / "key.pem").write_bytes(pem_of(a_key()))
    (template / "certificate.pem").write_bytes(a_certificate())
    return tmp_path / "place"


def reset_folder(place):
    shutil.rmtree(place, ignore_errors=True)
    shutil.copytree(place.parent / "template", place)


def recover(place):
    """Complete any unfinished CA and check that the CA can sign.

    Returns the inventory from before the CA was completed.
    """
    inventory = authorities_in(place).inventory()
    assert inventory.unusable_files == ()
    assert len(inventory.ca_infos) + len(inventory.unfinished) <= 1
    authorities = authorities_in(place)
    # a failed attempt counted before the kill would make the test wait
    (place / "authorities" / "theirs.attempts.json").unlink(missing_ok=True)
    if inventory.unfinished:
        authorities.attach("theirs", a_certificate())
    if inventory.ca_infos or inventory.unfinished:
        signed = authorities.sign_csr("theirs", secret(), a_request())
        issuer = read_certificate(authorities.ca_info("theirs").certificate, "PEM")
        assert issuer.key.verifies(read_certificate(signed, "PEM"))
    return inventory


@pytest.mark.long
@pytest.mark.parametrize(
    ("action", "left"),
    [(import_one, {(0, 0), (0, 1), (1, 0)}), (complete_one, {(0, 1), (1, 0)})],
)
def test_killed_ca_creation_leaves_complete_ca_unfinished_ca_or_nothing(place, action, left):
    if action is complete_one:
        template = authorities_in(place.parent / "template")
        protection = Protection.PASSPHRASE_ONLY
        template.keys.import_pem("theirs", pem_of(a_key()), None, secret(), protection)
    seen = set()
    for run in killed_at_every_step(action, place, lambda: reset_folder(place)):
        inventory = recover(place)
        assert inventory.ca_infos or not run.acknowledged, run.where
        seen.add((len(inventory.ca_infos), len(inventory.unfinished)))

    assert seen == left


@pytest.mark.long
def test_ca_can_still_be_deleted_after_its_deletion_is_killed(place):
    import_one(place.parent / "template", lambda _: None)
    seen = set()
    for run in killed_at_every_step(delete_one, place, lambda: reset_folder(place)):
        inventory = authorities_in(place).inventory()
        assert not (run.acknowledged and (inventory.ca_infos or inventory.unfinished)), (
            run.where
        )
        for name in [info.name for info in (*inventory.ca_infos, *inventory.unfinished)]:
            authorities_in(place).delete(name)
        assert authorities_in(place).inventory() == AuthorityInventory((), (), ())
        seen.add((len(inventory.ca_infos), len(inventory.unfinished)))

    assert seen == {(1, 0), (0, 1), (0, 0)}
