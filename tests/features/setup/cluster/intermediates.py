# SPDX-License-Identifier: Apache-2.0
"""Builds hardware certificates that an intermediate CA below the AWS root has issued."""

from dataclasses import replace

from tests.features.setup.cluster.certificate_builders import (
    AWS_NAME,
    CA,
    certificate,
    hsm_certificates,
    key,
    name,
    pem,
)

INTERMEDIATE_NAME = name({"CN": "Intermediate"})


def an_intermediate(**changes):
    fields = {"subject": INTERMEDIATE_NAME, "key": key("intermediate"), "extensions": CA}
    return pem(certificate(**fields | {"issuer": AWS_NAME, "signer": key("aws")} | changes))


def with_intermediates(intermediates, issuer=INTERMEDIATE_NAME):
    files = hsm_certificates(aws_hardware={"issuer": issuer, "signer": key("intermediate")})
    return replace(files, aws_hardware=files.aws_hardware + intermediates)
