# SPDX-License-Identifier: Apache-2.0
"""Benchmarks counting the approvals in 10,000 files for ``bench/cluster.py``."""

import sys
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path

from bench.figures import best_times, child, say
from cryptography.hazmat.primitives.asymmetric import padding
from cryptography.hazmat.primitives.asymmetric import rsa as raw_rsa
from cryptography.hazmat.primitives.asymmetric.utils import Prehashed
from cryptography.hazmat.primitives.hashes import SHA256

from approver_gui.signing import rsa_key
from approver_gui.signing.token_file import Approval, ServiceToken
from approver_gui.tokens.approval_count import count
from approver_gui.tokens.codec import dump, parse
from approver_gui.tokens.voters import Approver, Policy

ROOT = Path(__file__).resolve().parents[2]
SAMPLE = ROOT / "resources" / "samples" / "user-service.unsigned.json"
FILES = 10_000
USERS = 1024


def merging() -> None:
    """Time parsing and merging 10,000 signed files.

    The baseline is the time needed just to verify their signatures.
    """
    original = parse(SAMPLE.read_bytes())
    if not isinstance(original, ServiceToken):
        sys.exit("The sample is not a service token")
    keys = many_keys(original.digest)
    publics = [public for public, _ in keys]
    voters = [
        Approver(f"user{at}", "admin", verify=rsa_key.PublicKey(public_key).verify)
        for at, public_key in enumerate(publics)
    ]
    files = [
        (
            f"{at}.json",
            dump(replace(original, approvals=(Approval(f"user{at}", "admin", signature),))),
        )
        for at, (_, signature) in enumerate(keys)
    ]
    crowd = [(f"{at}.json", files[at % USERS][1]) for at in range(FILES)]
    scheme = (padding.PKCS1v15(), Prehashed(SHA256()))

    def verify_all() -> None:
        for public, signature in keys:
            public.verify(signature, original.digest, *scheme)

    def merge(
        handed_in: Sequence[tuple[str, bytes]], voters: Sequence[Approver]
    ) -> Callable[[], None]:
        def run_merge() -> None:
            read = ((name, parse(data)) for name, data in handed_in)
            done = count(original, read, voters, Policy(USERS), lambda *_: None)
            if len(done.votes) != len(voters):
                sys.exit("Not every approval was counted")

        return run_merge

    actions = {
        "raw": verify_all,
        "crowd": merge(crowd, voters[:USERS]),
        "each": merge(files, voters),
    }
    raw, of_crowd, of_each = best_times(actions, 1, 4)
    say(
        f"10,000 signed files of {USERS:,} users merged/s / raw verify/s",
        f"{raw / of_crowd:.2f}",
        ">= 0.5",
    )
    say("  10,000 users, more than any cluster has", f"{raw / of_each:.2f}")
    say("  raw cryptography, RSA-2048 verified", f"{FILES / raw:.0f} /s")


def many_keys(digest: bytes) -> list[tuple[raw_rsa.RSAPublicKey, bytes]]:
    """Return ``FILES`` public keys, each with its signature of the digest.

    For speed, the keys share two moduli and differ in their exponents.
    """
    keys: list[tuple[raw_rsa.RSAPublicKey, bytes]] = []
    while len(keys) < FILES:
        numbers = raw_rsa.generate_private_key(65537, 2048).private_numbers()
        p = numbers.p
        q = numbers.q
        for exponent in _primes(65537, 131071):
            if len(keys) == FILES:
                break
            if (p - 1) % exponent == 0 or (q - 1) % exponent == 0:
                continue
            d = pow(exponent, -1, (p - 1) * (q - 1))
            public = raw_rsa.RSAPublicNumbers(exponent, numbers.public_numbers.n)
            private = raw_rsa.RSAPrivateNumbers(
                p, q, d, d % (p - 1), d % (q - 1), numbers.iqmp, public
            )
            key = private.private_key(unsafe_skip_rsa_key_validation=True)
            keys.append(
                (key.public_key(), key.sign(digest, padding.PKCS1v15(), Prehashed(SHA256())))
            )
    return keys


def _primes(start: int, end: int) -> Sequence[int]:
    return [
        number
        for number in range(start, end, 2)
        if all(number % factor for factor in range(3, int(number**0.5) + 1, 2))
    ]


def stall(home: Path) -> None:
    """Measure the longest GUI stall while the ceremony page adds 10,000 files."""
    runs = [child("stall", home / f"stall{number}")[1] for number in range(2)]
    longest_ms, seconds = (min(figures) for figures in zip(*runs, strict=True))
    label = "longest stall of the window while 10,000 files are added"
    say(label, f"{longest_ms:.0f} ms", "<= 100 ms")
    say("  total time (most files are from unknown users)", f"{seconds:.1f} s")
