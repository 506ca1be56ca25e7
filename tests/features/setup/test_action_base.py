# SPDX-License-Identifier: Apache-2.0
"""Tests that a cluster's working folder never loses or silently replaces files."""

import os

import pytest

from approver_gui.cluster.port import BEFORE, CertificateRole, RootOwner
from approver_gui.errors import CertificateError, FileAccessError
from approver_gui.features.setup.action_base import CONFIG_FILE, ClusterFolder
from approver_gui.features.setup.cluster.certificates import ClusterCertificates
from approver_gui.features.setup.config import ClusterConfig
from tests.features.setup.cluster.authority_harness import a_request
from tests.features.setup.harness import suggestion
from tests.hsm.embedded.owned import issuer
from tests.keys.stand_ins import Clock

ID = "cluster-abc234"


@pytest.fixture
def folder(tmp_path):
    return ClusterFolder(tmp_path / "clusters" / ID, ID, Clock())


def test_files_use_aws_file_names(folder):
    assert folder.place(CertificateRole.CSR).name == "cluster-abc234_ClusterCsr.csr"
    assert folder.place(RootOwner.AWS).name == "AWS_CloudHSM_Root-G1.crt"
    assert folder.signed_place.name == "cluster-abc234_CustomerHsmCertificate.crt"
    assert folder.issuer_place.name == "customerCA.crt"


def test_missing_folder_reports_all_files_missing(folder):
    assert folder.read_certificates() == ClusterCertificates()
    assert len(folder.missing(ClusterCertificates())) == len(BEFORE) + len(RootOwner)
    assert folder.read(folder.issuer_place) is None
    assert folder.cluster_config() == ClusterConfig()
    assert not folder.path.exists()


def test_certificates_are_stored_in_private_folder_and_read_back(folder):
    folder.put(folder.place(CertificateRole.CSR), a_request())
    assert folder.path.stat().st_mode & 0o777 == 0o700
    folder.put(folder.place(RootOwner.AWS), issuer())
    certificates = folder.read_certificates()
    assert (certificates.csr, certificates.aws_root) == (a_request(), issuer())
    assert folder.place(CertificateRole.CSR).name not in folder.missing(certificates)


def test_storing_a_certificate_skips_identical_data_and_backs_up_a_replaced_file(folder):
    place = folder.issuer_place
    assert folder.put(place, issuer())
    assert not folder.put(place, issuer())
    assert folder.put(place, issuer("Another"))
    stored = [path for path in folder.path.iterdir() if path != place]
    assert [path.read_bytes() for path in stored] == [issuer()]
    assert stored[0].name == "customerCA.replaced-20260314T120000Z.crt"
    assert place.read_bytes() == issuer("Another")
    assert (
        folder.read_certificates() == ClusterCertificates()
    )  # the backup is not read as a certificate


@pytest.mark.usefixtures("fifo_timeout")
def test_invalid_certificate_and_named_pipe_are_rejected(folder):
    folder.put(folder.place(CertificateRole.HSM), b"nothing")
    with pytest.raises(CertificateError, match=r"HsmCertificate\.crt"):
        folder.read_certificates()
    os.mkfifo(folder.signed_place)
    with pytest.raises(FileAccessError):
        folder.read(folder.signed_place)


def test_config_is_stored_and_invalid_config_file_is_rejected(folder):
    assert folder.save_config(suggestion())
    assert not folder.save_config(suggestion())
    assert folder.cluster_config() == suggestion()
    (folder.path / CONFIG_FILE).write_bytes(b"{}")
    with pytest.raises(FileAccessError):
        folder.cluster_config()


def test_failed_write_leaves_existing_file_unchanged(folder):
    folder.path.parent.mkdir(parents=True)
    folder.path.write_bytes(b"in the way")
    with pytest.raises(FileAccessError):
        folder.put(folder.issuer_place, issuer())
    assert folder.path.read_bytes() == b"in the way"
