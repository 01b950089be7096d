# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run warns before a certificate expires."""

from __future__ import annotations

import subprocess
from collections.abc import Sequence
from pathlib import Path

import pytest
from module_utils.host.certificates import read_expiry
from module_utils.systems.redis_cluster.change.planned import list_planned_members
from redis_world import TLS, make_run, make_validation

OPENSSL = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test".split()


def run_command(command: Sequence[str]) -> tuple[int, str, str]:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    return result.returncode, result.stdout, result.stderr


@pytest.mark.parametrize(("variable", "days", "count"), [("cert", 29, 1), ("ca", 29, 1), ("cert", 31, 0)])
def test_a_certificate_that_expires_soon_gets_a_warning(tmp_path: Path, variable: str, days: int, count: int) -> None:
    path = str(tmp_path / "cert.pem")
    run_command([*OPENSSL, "-days", str(days), "-keyout", str(tmp_path / "key.pem"), "-out", path])
    cluster = make_run(**{**TLS, f"tls_{variable}_file": path}).render()
    member = list_planned_members(cluster.nodes["n1"].params, cluster.nodes["n1"].config, make_validation())[0]
    assert path in member.certificates
    assert read_expiry(run_command, path) == ("soon" if count else "valid")


def test_an_unreadable_certificate_is_reported_as_not_checked(tmp_path: Path) -> None:
    (tmp_path / "cert.pem").write_text("no certificate")
    assert read_expiry(run_command, str(tmp_path / "cert.pem")) == "unknown"
