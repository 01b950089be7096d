# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of a run: one list of steps, which operators read and the task files carry out."""

from __future__ import annotations

import enum
import itertools
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Literal, Optional, TypedDict

from ..catalogue.finding import Finding
from ..catalogue.wrapping import wrap_rows
from .types import Arguments

_NODES_PER_ROW = 3
#: The reason of a step that is planned when its turn has come, and may then have nothing to do.
IF_NEEDED = "if that is needed then"

#: ``packages`` and ``install`` have the tag install: a running daemon does not notice them. ``packages`` are what the
#: program needs to test the new files, so they come first. All other steps have the tag config.
Part = Literal["packages", "install", "config"]
#: phase -> the arguments of all steps that one host has in it. The task files read it as ``__cluster_steps``.
HostSteps = dict[str, dict[str, Any]]


class BasePhase(enum.Enum):
    """The kinds of steps. Each system lists its own in ``change/phases.py``, in the order of its task files."""

    def __init__(self, key: str, part: Part = "config") -> None:
        """``key`` is the name of the phase in the task files."""
        self.key = key
        self.part = part


@dataclass(frozen=True)
class Row:
    """One row of the printed plan."""

    #: a host, or what else the row is about
    node: str
    action: str
    reason: str
    clients: str = "nothing"


@dataclass(frozen=True, eq=False)
class Turn:
    """One turn of a rolling change: the steps that have this object. The next turn begins when they have finished."""

    #: for messages: a node, or an instance. Several turns in a row may have the same name.
    name: str


@dataclass(frozen=True)
class Step:
    """What one host does in one phase. Neighbouring steps with the same words share a row of the printed plan."""

    phase: BasePhase
    #: the host whose task runs
    host: str
    #: For example "reload", or "install keepalived". Empty only for a step that waits or asks, and changes nothing.
    action: str = ""
    reason: str = ""
    #: what clients will notice
    clients: str = "nothing"
    #: what the row names in place of the host: an instance, "all", or "cluster"
    subject: str = ""
    #: For the task; never printed. A TypedDict that stands beside the phases.
    arguments: Arguments = field(default_factory=dict)
    turn: Optional[Turn] = None
    #: whether no way back can undo it. Its row says so.
    is_final: bool = False

    @property
    def row(self) -> Row:
        """Its words."""
        action = f"{self.action} (cannot be undone)" if self.is_final and self.action else self.action
        return Row(self.subject or self.host, action, self.reason, self.clients)


@dataclass(frozen=True)
class Plan:
    """What a run does with a cluster. It is data: the steps are printed, and they choose the tasks."""

    #: in their order
    steps: Sequence[Step] = ()
    #: whether a check had to wait for ports or names that this run sets. The cluster is read again after them.
    awaits_settings: bool = False
    #: What gates object to. The steps are those for the case that the operator accepts all of it.
    findings: Sequence[Finding] = ()
    warnings: Sequence[str] = ()
    #: Refusals that a later step may make. Only check mode warns of them, so that a real run prints each one once.
    possible_refusals: Sequence[str] = ()
    #: Hosts that the system was never set up on, beside those of ``package_steps``. They are not called unhealthy.
    new_hosts: Sequence[str] = ()
    #: The same for single instances on the other hosts, as ``Finding.member`` names them.
    new_members: Sequence[str] = ()
    #: files that the tasks copy from the controller, as ``src`` names them
    local_files: Sequence[str] = ()
    #: printed before the steps
    report: str = ""
    #: Whether the run ends with the health check. That is left out if nothing changes and the cluster is healthy.
    ends_with_health: bool = True
    #: host -> more arguments for SYSTEM_info in that health check
    expected: Mapping[str, Arguments] = field(default_factory=dict)
    #: What may end without harm, beside the subjects of the gate service-ends, because the inventory has removed it
    #: or the operator has agreed. Each is a service, an address, ``ADDRESS:PORT`` or ``:PORT``.
    ending: Sequence[str] = ()

    #: Only for a verb: what the operator has to agree to. Without ``ha_confirm`` the run prints the plan, and stops.
    consent: str = ""
    #: Only for a verb that ends with a step of the phase next_round: the next plan gets this as ``Request.round``.
    next_round: str = ""
    #: Only for a verb: printed at the end of the run. What is true now, and the command that comes next.
    outcome: str = ""

    @property
    def package_steps(self) -> list[Step]:
        """The steps after which the files are tested again."""
        return [step for step in self.steps if step.phase.part == "packages"]

    @property
    def install_steps(self) -> list[Step]:
        """The steps of the tag install. A later refusal names them as already done."""
        return [step for step in self.steps if step.phase.part != "config"]

    @property
    def config_steps(self) -> list[Step]:
        """The steps of the tag config, or of a verb."""
        return [step for step in self.steps if step.phase.part == "config"]

    @property
    def install_rows(self) -> list[Row]:
        """The rows of ``install_steps``."""
        return list_rows(self.install_steps)

    @property
    def rows(self) -> list[Row]:
        """The rows of ``config_steps``."""
        return list_rows(self.config_steps)

    @property
    def changes(self) -> bool:
        """Whether there is something to do beside the installation."""
        return bool(self.config_steps)

    @property
    def is_rolling(self) -> bool:
        """Whether nodes take turns."""
        return any(step.turn for step in self.steps)


class TurnData(TypedDict):
    """A turn, for the task files."""

    name: str
    #: only the hosts that take part
    steps: dict[str, HostSteps]
    #: whether it ends with a watch
    is_watched: bool


class StepData(TypedDict, total=False):
    """The steps, for the task files."""

    #: for each host of the run, its steps outside of turns
    steps: dict[str, HostSteps]
    #: for the shared task file rolling.yml
    turns: list[TurnData]
    #: the phases in which any host has a step, also in a turn
    phases: list[str]


def describe_steps(steps: Sequence[Step], hosts: Iterable[str]) -> StepData:
    """Return the steps as the task files read them. ``hosts`` are all hosts of the run."""
    outside: dict[str, HostSteps] = {host: {} for host in hosts}
    turns: dict[Turn, TurnData] = {}
    for step in steps:
        if step.turn:
            turn = turns.setdefault(step.turn, TurnData(name=step.turn.name, steps={}, is_watched=False))
            turn["is_watched"] |= step.phase.key == "watch"
            own_steps = turn["steps"].setdefault(step.host, {})
        else:
            own_steps = outside[step.host]
        own_steps[step.phase.key] = _join_arguments(own_steps.get(step.phase.key, {}), step.arguments)
    phases = list(dict.fromkeys(step.phase.key for step in steps))
    return StepData(steps=outside, turns=list(turns.values()), phases=phases)


def _join_arguments(first: Any, second: Any) -> Any:
    """Return the arguments of two steps for the one task that does both: dictionaries and lists are united."""
    if isinstance(first, Mapping) and isinstance(second, Mapping):
        return {**first, **{key: _join_arguments(first.get(key), value) for key, value in second.items()}}
    if isinstance(first, list) and isinstance(second, list):
        return first + [entry for entry in second if entry not in first]
    return second


def list_rows(steps: Iterable[Step]) -> list[Row]:
    """Return the rows that show these steps."""
    return [row for row, _steps in itertools.groupby(step.row for step in steps if step.action)]


def merge_rows(rows: Sequence[Row]) -> list[Row]:
    """Return one row for the same words of several nodes. Each node keeps its order. Not for a rolling change."""
    merged: list[tuple[Row, list[str]]] = []
    index_of_words: dict[Row, int] = {}
    index_of_node: dict[str, int] = {}
    for row in rows:
        words = replace(row, node="")
        if index_of_words.get(words, -1) <= index_of_node.get(row.node, -1):
            index_of_words[words] = len(merged)
            merged.append((words, []))
        index_of_node[row.node] = index_of_words[words]
        merged[index_of_words[words]][1].append(row.node)
    return [
        replace(words, node=", ".join(nodes[start : start + _NODES_PER_ROW]))
        for words, nodes in merged
        for start in range(0, len(nodes), _NODES_PER_ROW)
    ]


def format_rows(rows: Sequence[Row], mask: Callable[[str], str] = str) -> str:
    """Return the rows as a table. ``mask`` hides the secrets in a cell: once it is wrapped, they may not be found."""
    header = ("node", "step", "clients will notice", "reason")
    cells = [[mask(cell) for cell in (row.node, row.action, row.clients, row.reason)] for row in rows]
    return format_table([header, *cells])


def format_table(rows: Sequence[Sequence[str]]) -> str:
    """Return rows of equal length as lines with aligned columns. Long cells are wrapped."""
    rows = wrap_rows(rows)
    widths = [max(map(len, column)) for column in zip(*rows)]
    return "\n".join("  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows)


def add_packages(reason: str, packages: Sequence[str]) -> str:
    """Return the reason of an installation, followed by all packages that it asks for."""
    return f"{reason}; packages: {', '.join(packages)}" if packages else reason
