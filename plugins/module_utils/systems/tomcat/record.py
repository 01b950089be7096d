# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file in which each complete run records what a node has to serve."""

from __future__ import annotations

import json
from typing import Optional

from ...host.files import read_text
from .types import Expected

DEFAULT_RECORD_FILE = "/var/lib/steadfast-tomcat/expected.json"


def read_record(path: str) -> Optional[Expected]:
    """Return the record, or None on a node on which no run has finished."""
    try:
        record: Expected = json.loads(read_text(path))
    except ValueError:
        return None
    # An earlier version of the role did not record them.
    record.setdefault("peers", [])
    record.setdefault("fixed_variables", {})
    return record
