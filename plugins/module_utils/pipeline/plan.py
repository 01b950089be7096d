# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of a run: what operators read, and what the role cluster carries out."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..catalogue.finding import Finding
from ..catalogue.wrapping import wrap_rows
from .types import Arguments

_NODES_PER_ROW = 3


@dataclass(frozen=True)
class Step:
    """One row of the printed plan."""

    node: str
    #: for example "reload", or "install keepalived"
    action: str
    reason: str
    #: what clients will notice
    clients: str = "nothing"


@dataclass(frozen=True)
class Turn:
    """One turn of a rolling change. The next turn begins when all hosts of this one have finished."""

    #: for messages: a node, or an instance. Several turns in a row may have the same name.
    name: str
    #: Each host that takes part -> its arguments, which the task files read as ``cluster_turn``.
    hosts: Mapping[str, Arguments]
    #: For a change with several kinds of turns. The task files read it as ``cluster_turn_kind``.
    kind: str = ""


@dataclass(frozen=True)
class Plan:
    """What a run does with a cluster. It is data: ``tasks/cluster.yml`` of the role chooses its tasks by it."""

    #: Tag install: what a running daemon does not notice. A later refusal names these steps as already done.
    install_steps: Sequence[Step] = ()
    #: Those of them that the program needs to test the new files, mostly its installation. They come first.
    package_steps: Sequence[Step] = ()
    #: Tag config: all other steps, in their order.
    steps: Sequence[Step] = ()
    #: for the shared task file rolling.yml
    turns: Sequence[Turn] = ()
    #: whether there is work that no step names, such as a repair that is planned when its turn has come
    has_unlisted_work: bool = False
    #: whether a check had to wait for ports or names that this run sets. The cluster is read again after them.
    awaits_settings: bool = False
    #: for the system's own task files, which read it as ``__cluster_plan.details``
    details: Arguments = field(default_factory=dict)
    #: What gates object to. The steps are those for the case that the operator accepts all of it.
    findings: Sequence[Finding] = ()
    warnings: Sequence[str] = ()
    #: Refusals that a later step may make. Only check mode warns of them, so that a real run prints each one once.
    possible_refusals: Sequence[str] = ()
    #: Hosts that the system was never set up on, beside those of ``package_steps``. They are not called unhealthy.
    new_hosts: Sequence[str] = ()
    #: files that the tasks copy from the controller, as ``src`` names them
    local_files: Sequence[str] = ()
    #: printed before the steps
    report: str = ""
    #: Whether the run ends with the health check. That is left out if nothing changes and the cluster is healthy.
    ends_with_health: bool = True
    #: host -> more arguments for SYSTEM_info in that health check
    expected: Mapping[str, Arguments] = field(default_factory=dict)

    #: Only for a verb: what the operator has to agree to. Without ``ha_confirm`` the run prints the plan, and stops.
    consent: str = ""
    #: Only for a verb: after its steps, the nodes are read again, and the next plan gets this as ``Request.phase``.
    next_phase: str = ""
    #: Only for a verb: printed at the end of the run. What is true now, and the command that comes next.
    outcome: str = ""

    @property
    def changes(self) -> bool:
        """Whether there is something to do beside the installation."""
        return bool(self.steps or self.turns or self.has_unlisted_work)


def merge_steps(steps: Sequence[Step]) -> list[Step]:
    """Return one row for the same step of several nodes. Each node keeps its order. Not for a rolling change."""
    rows: list[tuple[Step, list[str]]] = []
    row_of_step: dict[Step, int] = {}
    row_of_node: dict[str, int] = {}
    for step in steps:
        shared = replace(step, node="")
        if row_of_step.get(shared, -1) <= row_of_node.get(step.node, -1):
            row_of_step[shared] = len(rows)
            rows.append((shared, []))
        row_of_node[step.node] = row_of_step[shared]
        rows[row_of_step[shared]][1].append(step.node)
    return [
        replace(shared, node=", ".join(nodes[start : start + _NODES_PER_ROW]))
        for shared, nodes in rows
        for start in range(0, len(nodes), _NODES_PER_ROW)
    ]


def format_steps(steps: Sequence[Step], mask: Callable[[str], str] = str) -> str:
    """Return the steps as a table. ``mask`` hides the secrets in a cell: once it is wrapped, they may not be found."""
    header = ("node", "step", "clients will notice", "reason")
    rows = [[mask(cell) for cell in (step.node, step.action, step.clients, step.reason)] for step in steps]
    return format_table([header, *rows])


def format_table(rows: Sequence[Sequence[str]]) -> str:
    """Return rows of equal length as lines with aligned columns. Long cells are wrapped."""
    rows = wrap_rows(rows)
    widths = [max(map(len, column)) for column in zip(*rows)]
    return "\n".join("  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows)


def add_packages(reason: str, packages: Sequence[str]) -> str:
    """Return the reason of an installation, followed by all packages that it asks for."""
    return f"{reason}; packages: {', '.join(packages)}" if packages else reason
