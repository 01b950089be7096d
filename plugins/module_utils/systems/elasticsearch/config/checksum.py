# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a program or a plugin with its checksum, on the controller or on a node."""

from __future__ import annotations

import hashlib
import os


def check_checksum(path: str, checksum: str, source: str) -> list[str]:
    """Return an error unless a file has this checksum, such as ``sha256:…``. ``source`` is its name in the message."""
    if not os.path.isfile(path):
        return [f"the file {source} does not exist. Correct its path"]
    algorithm, _colon, expected_digest = checksum.partition(":")
    digest = hashlib.new(algorithm)
    with open(path, "rb") as file:
        while block := file.read(2**20):
            digest.update(block)
    return (
        []
        if digest.hexdigest() == expected_digest
        else [
            f"{source} has the checksum {digest.hexdigest()}, not {expected_digest}. Correct the file or the checksum"
        ]
    )
