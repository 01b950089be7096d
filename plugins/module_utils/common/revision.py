# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A unit puts a checksum of itself, its revision, into the environment of its process.

So the next run notices a unit that an interrupted run has written, and that systemd or the process has not loaded.
"""

from __future__ import annotations

import hashlib
import re
from typing import Optional

REVISION = "STEADFAST_REVISION"


def revised(unit: str, artefact_sha256: str = "") -> str:
    """Return the unit with the revision of itself and the artefact: a change of either takes a restart."""
    revision = hashlib.sha256((artefact_sha256 + unit).encode()).hexdigest()
    return re.sub(rf"(?m)^(Environment={REVISION}=).*$", rf"\g<1>{revision}", unit)


def revision_of(unit: str) -> str:
    """Return the revision that a unit gives to its daemon; empty when it gives none."""
    found = re.search(rf"(?m)^Environment={REVISION}=(\S+)$", unit)
    return found.group(1) if found else ""


def revision_in(process: int) -> Optional[str]:
    """Return the revision that this process was started from, as the unit put it into its environment."""
    try:
        with open(f"/proc/{process:d}/environ", "rb") as file:
            entries = file.read().split(b"\0")
    except OSError:
        return None
    for entry in entries:
        name, _separator, value = entry.partition(b"=")
        if name == REVISION.encode():
            return value.decode("ascii", "replace")
    return None
