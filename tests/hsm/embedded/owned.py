# SPDX-License-Identifier: Apache-2.0
"""Helpers that quickly create an initialised embedded cluster."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import cache
from pathlib import Path
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey, generate_private_key

from approver_gui.filesystem import write_atomically
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.ownership import issuer_place
from approver_gui.keys import simulated_hardware
from approver_gui.keys.simulated_hardware import HsmCertificates
from tests.features.setup.cluster import certificate_builders

YEARS = timedelta(days=3652)
LONG_AGO = datetime(2020, 1, 1, tzinfo=UTC)

Clock = Callable[[], datetime]


def _now() -> datetime:
    return datetime.now(UTC)


def fast_certificates(serial: str, now: datetime) -> HsmCertificates:
    """Create HSM certificates with keys that are cached per process."""
    numbers = iter(range(4))
    return simulated_hardware.make(serial, now, lambda: a_key(next(numbers)))


WEAK = "weak"


@cache
def a_key(number: int | str) -> RSAPrivateKey:
    """Return a cached key for this name. ``WEAK`` gives a 1024-bit key."""
    return generate_private_key(65537, 1024) if number == WEAK else simulated_hardware.new_key()


def issuer(
    name: str = "Owner",
    *,
    key: int | str = "owner",
    from_: datetime = LONG_AGO,
    until: datetime = LONG_AGO + 2 * YEARS,
    is_authority: bool = True,
    by: int | str | None = None,
) -> bytes:
    """Return a PEM issuing certificate for ``a_key(key)``.

    It is self-signed unless ``by`` names another key.
    """
    own = certificate_builders.name({"CN": name})
    certificate = certificate_builders.certificate(
        subject=own,
        key=a_key(key),
        issuer=own,
        signer=a_key(key if by is None else by),
        begins=from_,
        ends=until,
        extensions=[certificate_builders.is_ca(is_authority)],
    )
    return certificate_builders.pem(certificate)


def signed(
    csr: bytes,
    name: str = "Owner",
    *,
    key: int | str = "owner",
    from_: datetime = LONG_AGO,
    until: datetime = LONG_AGO + 2 * YEARS,
    carries: int | str | None = None,
    is_authority: bool = False,
) -> bytes:
    """Return a PEM certificate for the subject of a CSR.

    It contains the CSR's public key, unless ``carries`` names another key.
    """
    request = x509.load_pem_x509_csr(csr)
    certificate = certificate_builders.certificate(
        subject=request.subject.public_bytes(),
        key=request.public_key() if carries is None else a_key(carries),
        issuer=certificate_builders.name({"CN": name}),
        signer=a_key(key),
        begins=from_,
        ends=until,
        extensions=[certificate_builders.is_ca(True)] if is_authority else [],
    )
    return certificate_builders.pem(certificate)


def owned_cluster(path: Path, hsms: int = 2, *, clock: Clock = _now, **how: Any) -> None:
    """Create an initialised cluster and install its issuing certificate."""
    Cluster.create(
        path, hsms, clock=clock, **{"foundry": fast_certificates, "letters": "", **how}
    )
    own(path, clock)


def own(path: Path, clock: Clock = _now) -> None:
    """Initialise a new cluster and install its issuing certificate."""
    with Cluster.open(path, clock=clock) as cluster:
        ownership = cluster.read_ownership()
        assert ownership is not None
        cluster.initialise(signed(ownership.csr), issuer())
    write_atomically(issuer_place(path), issuer(), replace=False)
