# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the states that the side effects have recorded."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any


def read_record(proof: Path, name: str) -> Any:
    record = json.loads((proof / f"{name}.record.json").read_text())
    assert record, name
    return record


def test_a_second_run_moves_nothing(proof: Path) -> None:
    for before, after in zip(read_record(proof, "drills_rerun_before"), read_record(proof, "drills_rerun_after")):
        assert after["resources"] == before["resources"]
        assert after["problems"] == []
