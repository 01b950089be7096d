# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each cell of the fault matrix. Cells share their cluster while it is healthy."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from steadfast_matrix.cells import SYSTEMS, Cell
from steadfast_matrix.cluster import SharedCluster
from steadfast_matrix.judge import list_failures
from steadfast_matrix.limits import list_all_cells
from steadfast_matrix.page import write_page
from steadfast_matrix.play import play_cell
from steadfast_matrix.records import RECORDS, save_record

CELLS = [cell for system in SYSTEMS.values() for cell in list_all_cells(system)]


@pytest.fixture(scope="module")
def shared() -> Iterator[SharedCluster]:
    cluster = SharedCluster()
    yield cluster
    cluster.remove()


@pytest.mark.logged
@pytest.mark.parametrize("cell", CELLS, ids=lambda cell: f"{cell.system.name}/{cell.name}")
def test_the_cell_holds(shared: SharedCluster, cell: Cell) -> None:
    record = play_cell(shared.take(cell), cell)
    shared.is_healthy = record["verify_after"]["is_green"]
    save_record(RECORDS, cell, record)
    write_page()
    assert list_failures(cell, record) == []
