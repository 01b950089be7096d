# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a system says about its changes: what to save, how to judge a step, and how to go back."""

from __future__ import annotations

import hashlib
import math
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Generic, Optional

from ...checkpoint.types import ABSENT, Difference, Scope
from ...host.files import FileEntry, decode_content
from ..phases import SharedPhase, Watch
from ..plan import BasePhase, Plan, Step
from ..types import Arguments, Cluster, ConfigT, ParamsT, StateT, ValidationT, ValuesT

#: How long clients may go without an answer before that is harm, unless a step says more. In seconds.
PATIENCE_S = 5


@dataclass(frozen=True)
class Situation(Generic[ParamsT, StateT]):
    """What the way back is planned from. The variables may be those of a later run, so trust the nodes first."""

    #: the hosts that answer, with their params and their present states. Nothing is rendered.
    cluster: Cluster[ParamsT, StateT, Any, Any, Any]
    #: for those of them that have the checkpoint. The settings of the machine are left out.
    differences: Mapping[str, Difference]
    #: the hosts that do not answer, and that the run may have changed
    lost: Sequence[str]
    #: whether a client that was served is not served now
    has_outage: bool
    #: the name of the checkpoint, for ``read_entry``
    checkpoint: str


@dataclass(frozen=True)
class WayBack:
    """The plan that takes a change back. The file ``tasks/way_back.yml`` of the role carries it out."""

    steps: Sequence[Step] = ()
    #: host -> why it keeps the change for now. The checkpoint then stays, and the next run tries again.
    left: Mapping[str, str] = field(default_factory=dict)
    #: what is never taken back, such as a password that clients may use. Sentences for the last message.
    stays: Sequence[str] = ()
    #: how much longer than usual the timers of the cluster may let clients wait afterwards, in seconds
    wait_s: float = 0


@dataclass(frozen=True)
class Transaction(Generic[ParamsT, StateT, ValuesT, ConfigT, ValidationT]):
    """The part of a ``System`` for this. Its plans say the rest: see ``plan_watch`` and ``Step.is_final``."""

    #: Return host -> what to save there. None if the plan has a way back of its own, as a migration has.
    describe_scopes: Callable[
        [Cluster[ParamsT, StateT, ValuesT, ConfigT, ValidationT], Plan], Optional[Mapping[str, Scope]]
    ]
    plan_way_back: Callable[[Situation[ParamsT, StateT]], WayBack]
    #: The rules that judge a step. They have to hold also while only some nodes have the change. All judge the end.
    step_rules: Collection[str] = ()
    #: Return whether a node has a problem that stays, however long the run waits.
    has_given_up: Callable[[StateT], bool] = lambda _state: False
    #: more arguments for SYSTEM_info in each watch, such as one that asks for a write
    watch_arguments: Arguments = field(default_factory=dict)
    #: further ones for a node whose requests fail. Clients wait while it is read, so they may shorten that.
    outage_arguments: Arguments = field(default_factory=dict)
    #: Return whether a node serves some clients, also while a rule says that others are not served. It counts where
    #: no other node can ask, as on a single host.
    is_serving: Callable[[StateT], bool] = lambda _state: False
    #: A change can have several plans: after packages, and after an interruption. Takes the ``Scope.details`` of the
    #: earlier ones and of a later one, and returns those to store.
    merge_details: Callable[[Any, Any], Any] = lambda earlier, later: {**later, **earlier}


def plan_watch(
    step: Step,
    seconds: float = 0,
    *,
    patience_s: float = 0,
    restarts_service: bool = False,
    settle_s: float = 0,
    expected: Optional[Arguments] = None,
    phase: BasePhase = SharedPhase.WATCH,
) -> Step:
    """Return the step that judges ``step``: at the end of its turn, or else after all other steps. See ``Watch``."""
    row = step.row
    arguments = Watch(
        step=f"{row.node}: {row.action}" + (f" ({row.reason})" if row.reason else ""),
        seconds=math.ceil(seconds),
        patience_s=max(math.ceil(patience_s), PATIENCE_S),
        restarts_service=restarts_service,
        settle_s=math.ceil(settle_s),
        expected=expected,
    )
    action = f"watch for {arguments['seconds']} s" if arguments["seconds"] else ""
    reason = "a wrong check or timer shows only after this time" if action else ""
    return replace(
        step, phase=phase, action=action, reason=reason, clients="nothing", arguments=arguments, is_final=False
    )


def hash_text(text: str) -> str:
    """Return an entry for ``Scope.files``."""
    return hashlib.sha256(text.encode()).hexdigest()


def hash_entries(entries: Iterable[FileEntry]) -> dict[str, list[str]]:
    """Return ``Scope.files`` for what the module node_files writes or removes. Directories are left out."""
    return {
        path: [ABSENT if entry.get("state") == "absent" else hashlib.sha256(decode_content(entry)).hexdigest()]
        for entry in entries
        if entry.get("state") != "directory"
        for path in entry["path"]
    }
