# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run warns before a certificate expires."""

from __future__ import annotations

import subprocess
from collections.abc import Sequence
from pathlib import Path
from unittest import mock

import pytest
from module_utils.host.certificates import check_expiry
from module_utils.systems.redis_cluster.change import validate
from redis_world import TLS, render_node

OPENSSL = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test".split()


def run_command(command: Sequence[str]) -> tuple[int, str, str]:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    return result.returncode, result.stdout, result.stderr


@pytest.mark.parametrize(("variable", "days", "count"), [("cert", 29, 1), ("ca", 29, 1), ("cert", 31, 0)])
def test_a_certificate_that_expires_soon_gets_a_warning(tmp_path: Path, variable: str, days: int, count: int) -> None:
    path = str(tmp_path / "cert.pem")
    run_command([*OPENSSL, "-days", str(days), "-keyout", str(tmp_path / "key.pem"), "-out", path])
    config = {**render_node(**{**TLS, f"tls_{variable}_file": path}), "is_coordinator": False}
    with mock.patch.multiple(validate, _validate_node_files=mock.DEFAULT, _validate_instances=mock.DEFAULT):
        warnings = validate.validate_node(run_command, config)["warnings"]
    assert [warning.startswith(f"{path} has expired, or expires") for warning in warnings] == [True] * count


def test_an_unreadable_certificate_is_reported_as_not_checked(tmp_path: Path) -> None:
    (tmp_path / "cert.pem").write_text("no certificate")
    assert "not checked when cert.pem expires" in check_expiry(run_command, ["cert.pem"], str(tmp_path))[0]
