# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the states that record.yml saved during the side effects."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

NODES = ("node1", "node2", "node3")


def read_record(proof: Path, name: str) -> Any:
    return json.loads((proof / f"{name}.record.json").read_text())


@pytest.mark.parametrize("name", NODES)
def test_a_run_after_failovers_moves_and_restarts_nothing(proof: Path, name: str) -> None:
    before = read_record(proof, "drills_rerun_before")[name]
    after = read_record(proof, "drills_rerun_after")[name]
    assert after["held_here"] == before["held_here"]
    assert after["pid"] == before["pid"]
