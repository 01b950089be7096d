# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The constraint of a move when the move succeeds, fails, or takes too long."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Optional

import pytest
from module_utils.host.process import HostError
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.verbs import moves

RECORDED = Path(__file__).parent / "recorded"
#: In the recorded output of crm_mon, the group runs on node2.
CURRENT_NODE = "node2"
OTHER_NODE = "node1"
MOVE_CONSTRAINT = '<rsc_location id="steadfast-move-web" rsc="web" node="{}" score="INFINITY"/>'
#: the action that crm_simulate predicts without that constraint
MOVE_BACK = f'<rsc_action action="Move" resource="vip" source="{CURRENT_NODE}" dest="{OTHER_NODE}"/>'


class FakeCluster:
    """Answers as Pacemaker's programs do, and records each deletion."""

    def __init__(self, directory: Path, target: str, wait_exit_code: int = 0) -> None:
        self.status = (RECORDED / "status-bookworm-healthy.xml").read_text(encoding="utf-8")
        cib = (RECORDED / "running.xml").read_text(encoding="utf-8")
        self.cib = cib.replace("</constraints>", MOVE_CONSTRAINT.format(target) + "</constraints>")
        self.wait_exit_code = wait_exit_code
        self.predicted = ""
        self.deleted: list[str] = []
        self.cli = Cli(self.run, str(directory))

    def run(self, arguments: Sequence[str], _stdin: Optional[str]) -> tuple[int, str, str]:
        if "--wait" in arguments:
            return self.wait_exit_code, "", "it is not done"
        if "--delete-all" in arguments:
            self.deleted.append(arguments[-1])
        answers = {
            "cibadmin": self.cib,
            "crm_mon": self.status,
            "crm_simulate": f"<pacemaker-result><actions>{self.predicted}</actions></pacemaker-result>",
        }
        return 0, answers[arguments[0]], ""


def test_a_move_that_succeeds_leaves_no_constraint(tmp_path: Path) -> None:
    cluster = FakeCluster(tmp_path, CURRENT_NODE)
    assert not moves.finish_move(cluster.cli, "web", CURRENT_NODE, 5)
    (xpath,) = cluster.deleted
    assert "steadfast-move-web" in xpath


def test_a_resource_that_would_move_back_keeps_its_constraint(tmp_path: Path) -> None:
    cluster = FakeCluster(tmp_path, CURRENT_NODE)
    cluster.predicted = MOVE_BACK
    assert moves.finish_move(cluster.cli, "web", CURRENT_NODE, 5)
    assert cluster.deleted == []


@pytest.mark.parametrize("predicted", ["", MOVE_BACK])
def test_a_move_that_failed_is_reported_and_leaves_no_constraint(tmp_path: Path, predicted: str) -> None:
    cluster = FakeCluster(tmp_path, OTHER_NODE)
    cluster.predicted = predicted
    with pytest.raises(
        HostError, match=f"web was to move to {OTHER_NODE}, but runs on {CURRENT_NODE}. The constraint .* was removed"
    ):
        moves.finish_move(cluster.cli, "web", OTHER_NODE, 5)
    (xpath,) = cluster.deleted
    assert "steadfast-move-web" in xpath


def test_a_move_that_times_out_names_its_remaining_constraint(tmp_path: Path) -> None:
    cluster = FakeCluster(tmp_path, OTHER_NODE, wait_exit_code=124)
    with pytest.raises(
        HostError,
        match=r"web-vip may still move, .* steadfast-move-web .*pacemaker_clear.*exit code 124",
    ):
        moves.finish_move(cluster.cli, "web-vip", OTHER_NODE, 5)
    assert cluster.deleted == []


def test_a_wait_that_times_out_has_the_given_message(tmp_path: Path) -> None:
    with pytest.raises(HostError, match=r"^It was taken: 'crm_resource .*' failed with exit code 124"):
        FakeCluster(tmp_path, OTHER_NODE, wait_exit_code=124).cli.wait_until_idle(5, "It was taken")
