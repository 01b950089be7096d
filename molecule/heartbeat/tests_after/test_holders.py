# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that two nodes had the same address only during an agreed hand-over."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from steadfast_holders import check_handovers, find_overlaps

if TYPE_CHECKING:
    from pathlib import Path


@pytest.mark.full_list
def test_addresses_move_by_agreement_only(proof: Path) -> None:
    logs, events = (
        {path.stem: path.read_text(encoding="utf-8") for path in proof.glob(f"node*.{kind}")}
        for kind in ("addresses", "events")
    )
    assert sorted(logs) == sorted(events) == ["node1", "node2", "node3"]
    # Empty logs would pass the last assertion.
    assert find_overlaps(logs)
    assert check_handovers(logs, events) == []
