# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which replica replaces a master that has crashed, and whether it asks for votes."""

from __future__ import annotations

import pytest
from module_utils.systems.redis_cluster.config.replies import parse_nodes
from module_utils.systems.redis_cluster.programs.handover.successor import Move, Standing, Survivor, decide_move

(LINE,) = parse_nodes("b 192.0.2.2:7001@17001 slave a 0 0 1 connected\n")
BEST = Survivor(LINE, Standing.MAY_BE_NEWER, 1, "history", 100)
BEHIND = Survivor(LINE, Standing.MAY_BE_NEWER, 1, "history", 90)


@pytest.mark.parametrize(
    ("survivors", "move"),
    [
        ([BEST], Move.ELECT),
        ([BEST, BEST], Move.ELECT),
        ([BEST, BEHIND], Move.TAKE_OVER),
        ([BEST, Survivor(LINE, Standing.NOT_NEWER)], Move.TAKE_OVER),
        ([BEST, BEHIND, Survivor(LINE, Standing.DOWN)], Move.ELECT),
        ([BEST, BEHIND, Survivor(LINE, Standing.CUT_OFF)], Move.WAIT),
    ],
)
def test_no_election_is_held_that_a_replica_with_fewer_writes_could_win(survivors: list[Survivor], move: Move) -> None:
    assert decide_move(survivors, is_overdue=False) is move
