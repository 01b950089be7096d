# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs a program into one file that the Python of a node can run."""

from __future__ import annotations

import io
import zipfile

from .sources import Sources


def pack_program(sources: Sources) -> bytes:
    """Return a zipapp. Each controller builds the same bytes, so a copy on a node can be compared by its checksum."""
    content = io.BytesIO()
    content.write(b"#!/usr/bin/python3 -IS\n")
    with zipfile.ZipFile(content, "w") as archive:
        for name in sorted(sources):
            # Without compression, and with the default date of 1980.
            entry = zipfile.ZipInfo(name)
            entry.create_system = 3  # Unix, whatever the controller is
            entry.external_attr = 0o644 << 16
            archive.writestr(entry, sources[name])
    return content.getvalue()
