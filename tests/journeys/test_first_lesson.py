# SPDX-License-Identifier: Apache-2.0
"""A newcomer follows the first lesson of practice, from the launcher to its end."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.keys.stand_ins import openssl


@pytest.mark.long
@pytest.mark.linux_only("the coordinator requires Linux")
def test_main_buttons_lead_to_a_signature_that_openssl_verifies(tmp_path):
    child = subprocess.run(
        [sys.executable, "-m", "tests.journeys.first_lesson_child", str(tmp_path)],
        cwd=Path(__file__).parents[2],
        capture_output=True,
        text=True,
        timeout=180,
        check=False,
    )
    assert child.returncode == 0, child.stderr
    assert "Traceback" not in child.stderr
    files = "-verify", str(tmp_path / "key.pem"), "-signature", str(tmp_path / "hello.sig")
    assert openssl("dgst", "-sha256", *files, data=b"Hello, quorum.\n") == b"Verified OK\n"
