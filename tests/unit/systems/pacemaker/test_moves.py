# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The constraint of a move when the move succeeds, fails, or takes too long."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Optional

import pytest
from module_utils.host.process import HostError
from module_utils.systems.pacemaker import moves
from module_utils.systems.pacemaker.cli import Cli

RECORDED = Path(__file__).parent / "recorded"
#: where the group runs, by what crm_mon says here
HERE, THERE = "node2", "node1"
MOVE = '<rsc_location id="steadfast-move-web" rsc="web" node="{}" score="INFINITY"/>'
#: what the cluster would do without that constraint, as crm_simulate tells it
BACK = f'<rsc_action action="Move" resource="vip" source="{HERE}" dest="{THERE}"/>'


class Cluster:
    """Answers as Pacemaker's programs do, and writes down what it is asked to change."""

    def __init__(self, directory: Path, target: str, wait: int = 0) -> None:
        self.status = (RECORDED / "status-bookworm-healthy.xml").read_text(encoding="utf-8")
        cib = (RECORDED / "running.xml").read_text(encoding="utf-8")
        self.cib = cib.replace("</constraints>", MOVE.format(target) + "</constraints>")
        self.wait = wait
        self.predicted = ""
        self.deleted: list[str] = []
        self.tools = Cli(self.run, str(directory))

    def run(self, arguments: Sequence[str], _stdin: Optional[str]) -> tuple[int, str, str]:
        if "--wait" in arguments:
            return self.wait, "", "it is not done"
        if "--delete-all" in arguments:
            self.deleted.append(arguments[-1])
        answers = {
            "cibadmin": self.cib,
            "crm_mon": self.status,
            "crm_simulate": f"<pacemaker-result><actions>{self.predicted}</actions></pacemaker-result>",
        }
        return 0, answers[arguments[0]], ""


def test_a_move_that_succeeds_leaves_no_constraint(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, HERE)
    assert not moves.finish_move(cluster.tools, "web", HERE, 5)
    (deleted,) = cluster.deleted
    assert "steadfast-move-web" in deleted


def test_a_resource_that_would_move_back_keeps_its_constraint(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, HERE)
    cluster.predicted = BACK
    assert moves.finish_move(cluster.tools, "web", HERE, 5)
    assert cluster.deleted == []


@pytest.mark.parametrize("predicted", ["", BACK])
def test_a_move_that_failed_is_reported_and_leaves_no_constraint(tmp_path: Path, predicted: str) -> None:
    cluster = Cluster(tmp_path, THERE)
    cluster.predicted = predicted
    with pytest.raises(
        HostError, match=f"web was to move to {THERE}, but runs on {HERE}. The constraint .* was removed"
    ):
        moves.finish_move(cluster.tools, "web", THERE, 5)
    (deleted,) = cluster.deleted
    assert "steadfast-move-web" in deleted


def test_a_move_that_takes_too_long_names_what_is_left(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, THERE, wait=124)
    with pytest.raises(
        HostError,
        match=r"web-vip may still move, .* steadfast-move-web .*pacemaker_clear.*exit code 124",
    ):
        moves.finish_move(cluster.tools, "web-vip", THERE, 5)
    assert cluster.deleted == []


def test_a_wait_that_times_out_has_the_given_message(tmp_path: Path) -> None:
    with pytest.raises(HostError, match=r"^It was taken: 'crm_resource .*' failed with exit code 124"):
        Cluster(tmp_path, THERE, wait=124).tools.wait_until_idle(5, "It was taken")
