# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For the faults of the matrix, verify fails if and only if the command is critical or unknown on some node."""

from __future__ import annotations

import time

from steadfast_matrix.cells import Cell
from steadfast_matrix.play import run_verify

from tests.monitoring.cluster import MonitoredExample
from tests.monitoring.matrix_faults import choose_node, hold_fault

#: until the cluster has noticed a fault
_SETTLE_S = 10
#: The cluster may repair a fault between the two.
_TRIES = 3


def test_the_command_agrees_with_verify(example: MonitoredExample, cell: Cell) -> None:
    with hold_fault(example, cell, choose_node(example, cell)):
        time.sleep(_SETTLE_S)
        for _try in range(_TRIES):
            verification = run_verify(example, cell)
            answers = example.ask_nodes()
            is_green = all(code < 2 for code, _text in answers.values())
            # The page names this difference.
            is_stop_survived = verification["is_green"] and cell.fault.kind == "service_stop" and not is_green
            if is_green == verification["is_green"] or is_stop_survived:
                break
    print(verification, *(text.partition("\n")[0] for _code, text in answers.values()), sep="\n")
    if is_stop_survived:
        assert [text for code, text in answers.values() if code >= 2 and "stopped by hand" in text]
    else:
        assert is_green == verification["is_green"]
