# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the TLS certificates of a node."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Collection
from typing import Literal

from .accounts import find_unused_account, run_as
from .files import read_text
from .process import Run

WARNING_DAYS = 30
#: soon: within ``WARNING_DAYS``
Expiry = Literal["valid", "soon", "expired", "unknown"]
_CERTIFICATE = re.compile(r"-----BEGIN ((?:\w+ )?CERTIFICATE)-----[A-Za-z0-9+/=\s]{1,100000}-----END \1-----", re.ASCII)


def check_expiry(run: Run, paths: Collection[str], directory: str) -> list[str]:
    """Return a warning for each PEM file whose first certificate expires soon. Relative paths are in ``directory``."""
    if paths and not shutil.which("openssl"):
        return ["not checked when its certificates expire. Install openssl on the node"]
    warnings = []
    for path in sorted(paths):
        full_path = os.path.join(directory, path)
        code, output = _test_certificate(run, full_path)
        if "will expire" in output:
            warnings.append(
                f"{path} has expired, or expires within {WARNING_DAYS} days. Then no node or client can open "
                "a new connection. Renew it"
            )
        elif code and os.path.exists(full_path):  # The daemon's own test reports a file that is missing.
            warnings.append(f"not checked when {path} expires: openssl cannot read it. Make sure that it is a PEM file")
    return warnings


def read_expiry(run: Run, path: str) -> Expiry:
    """Return when the first certificate of a PEM file expires."""
    code, output = _test_certificate(run, path)
    if "will expire" not in output:
        return "unknown" if code else "valid"
    return "expired" if "will expire" in _test_certificate(run, path, days=0)[1] else "soon"


def _test_certificate(run: Run, path: str, days: int = WARNING_DAYS) -> tuple[int, str]:
    """The file may be another account's. So openssl gets only the certificate, which is public, and no rights."""
    try:
        certificate = _CERTIFICATE.search(read_text(path))
    except OSError:
        certificate = None
    if certificate is None:
        return 1, ""
    script = f'printf "%s\\n" "$1" | openssl x509 -noout -checkend {days * 86400}'
    return run_as(run, find_unused_account())(["sh", "-c", script, "sh", certificate[0]])[:2]
