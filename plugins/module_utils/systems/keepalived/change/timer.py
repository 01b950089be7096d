# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timer with which a node undoes routes and rules of keepalived that cut Ansible off."""

from __future__ import annotations

from ....node.state_types import Guard, PlannedChange
from ....pipeline.plan import Step, Turn
from ..types import KeepalivedNode
from .phases import Phase

_REASON = "other routes or rules could cut Ansible off. The run stops the timer when it has connected again"


def plan_timer(node: KeepalivedNode, turn: Turn, seconds: int) -> Step:
    """Return the step before the new file is written. A reload with the former file removes what that has added."""
    action = f"set a timer that undoes the next step after {seconds} s"
    reload = ["systemctl", "reload", f"{node.config['service_name']}.service"]
    change = PlannedChange(
        prerequisite="keepalived",
        action=action,
        reasons=[_REASON],
        clients="nothing",
        packages=[],
        first=[],
        # Only the path counts: the node saves its present text.
        files={node.config["conf"]["path"]: ""},
        commands=[],
        before={},
        wanted=None,
        is_early=False,
        guard=Guard(seconds=seconds, back=[reload]),
        undo=None,
    )
    return Step(Phase.ROUTE_TIMER, node.host, action, _REASON, arguments={"change": change}, turn=turn)
