# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the TLS certificates of a node."""

from __future__ import annotations

import os
import shutil
from collections.abc import Collection

from .process import Run

WARNING_DAYS = 30


def check_expiry(run: Run, paths: Collection[str], directory: str) -> list[str]:
    """Return a warning for each PEM file whose first certificate expires soon. Relative paths are in ``directory``."""
    if paths and not shutil.which("openssl"):
        return ["not checked when its certificates expire. Install openssl on the node"]
    command = ["openssl", "x509", "-noout", "-checkend", str(WARNING_DAYS * 86400), "-in"]
    warnings = []
    for path in sorted(paths):
        full_path = os.path.join(directory, path)
        code, output, _error = run([*command, full_path])
        if "will expire" in output:
            warnings.append(
                f"{path} has expired, or expires within {WARNING_DAYS} days. Then no node or client can open "
                "a new connection. Renew it"
            )
        elif code and os.path.exists(full_path):  # The daemon's own test reports a file that is missing.
            warnings.append(f"not checked when {path} expires: openssl cannot read it. Make sure that it is a PEM file")
    return warnings
