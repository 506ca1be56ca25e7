# SPDX-License-Identifier: Apache-2.0
"""Creates the approvers' keys and the embedded cluster for the live system's boot test."""

from datetime import UTC, datetime
from pathlib import Path

from approver_gui.flows.rehearsal import rehearsal_cluster
from approver_gui.flows.rehearsal.rehearsal_cluster import RehearsalCluster
from approver_gui.hsm.types import Role
from approver_gui.keys.store import KeyStore, Protection, UnlockedKey, no_keyring
from approver_gui.settings import AppFolders, Settings, save
from approver_gui.signing.key_file import Argon2Parameters
from approver_gui.signing.messages import Secret

PAYLOAD_NAME = "payment-0042.json"
PAYLOAD = b'{"pay": 42, "to": "a rehearsal"}\n'
ROLE = Role.CRYPTO_USER.value


def create_key(
    home: Path, username: str, passphrase: Secret, cost: Argon2Parameters
) -> UnlockedKey:
    """Create an approver's key in a new home, and store the user name in its settings."""
    places = AppFolders.under(home)
    store = KeyStore(places.keys_folder, no_keyring, _now, cost)
    key_info = store.create(username, passphrase, Protection.PASSPHRASE_ONLY)
    save(places.settings_file, Settings().with_user(key_info.fingerprint.hex(), username, ROLE))
    return store.unlock(username, passphrase)


def set_up_cluster(ground: RehearsalCluster, keys: dict[str, UnlockedKey]) -> None:
    """Run the steps of the Set-up page."""
    ground.own()
    ground.activate()
    ground.create_users()
    for name, key in keys.items():
        ground.register(name, _signer(key))
    ground.make_key()


def _signer(key: UnlockedKey) -> rehearsal_cluster.Signed:
    return lambda file: (
        key.key_info.public.pem(),
        rehearsal_cluster.signed_by(key.sign, file),
    )


def _now() -> datetime:
    return datetime.now(UTC)
