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
    return [
        f"{path} has expired, or expires within {WARNING_DAYS} days. Then no node or client can open "
        "a new connection. Renew it"
        for path in sorted(paths)
        if "will expire" in run([*command, os.path.join(directory, path)])[1]
    ]
