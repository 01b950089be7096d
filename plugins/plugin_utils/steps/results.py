# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the steps hand on, and the variables under which the task files register it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Generic, Literal, Optional, TypedDict, TypeVar, cast

from ...module_utils.catalogue.facts import Machine
from ...module_utils.catalogue.finding import FindingData
from ...module_utils.checkpoint.types import Change, Difference, Scope
from ...module_utils.health.installation import Installed, InstalledQuery
from ...module_utils.host.availability import PackageRequest
from ...module_utils.host.client import Answer
from ...module_utils.node import types as node_types
from ...module_utils.pipeline.inventory.scopes import Membership
from ...module_utils.pipeline.operations.verbs import VerbResult
from ...module_utils.pipeline.plan import HostSteps, Step, TurnData, describe_steps
from ...module_utils.pipeline.planning.baseline import Baseline
from ...module_utils.pipeline.rendered_files import RenderedFile
from ...module_utils.pipeline.transaction.harm import Progress, Sight, Verdict
from ...module_utils.pipeline.transaction.observation import Observation
from ...module_utils.pipeline.transaction.report import Failure
from ...module_utils.pipeline.types import Arguments, CommonState, CommonValidation, Variables
from ..runtime.ansible_internals import get_raw_variables
from ..variables.resolve import to_builtin

_ResultT = TypeVar("_ResultT")
#: The value of ``__cluster_pass``.
Pass = Literal["plan", "verify"]
#: host -> its ``Footprint`` as plain data
Footprints = Mapping[str, Mapping[str, Sequence[object]]]


class TaskResult(TypedDict, total=False):
    """What any step may return. In the types below, ``Any`` stands for a type of the system."""

    skipped: bool
    changed: bool
    failed: bool
    msg: str
    #: why the step has no result; the plan shows the errors of all steps
    errors: list[str]
    ansible_facts: object
    _ansible_no_log: bool


class MemberResult(TaskResult, total=False):
    """The first task of a role, on each host."""

    system: str
    #: equal on the hosts that run the role together
    task: str
    play: str
    #: those of install, config and verify that the run includes
    tags: list[str]
    #: whether the user has asked for any_errors_fatal
    is_fatal: bool
    #: why the keywords of the play would give a wrong plan, or ''
    keyword_error: str
    membership: Membership
    #: system -> the last membership of this host in this play
    earlier: dict[str, Membership]
    #: system -> the members, for each cluster of this host
    clusters: dict[str, list[str]]
    #: the default of ``node_members``
    node_members: list[str]
    #: the host names by which the system finds members
    names: list[str]


class Stage(TypedDict):
    """``__cluster_stage``: the work on one cluster."""

    #: equal for the stages of one cluster in one run of a role
    id: str
    system: str
    #: for headings: the system, and the group if the play has several
    title: str
    hosts: list[str]
    #: The members that --limit, serial or a condition leaves out. If there are any, the run only compares.
    others: list[str]
    #: see ``MemberResult``
    is_fatal: bool
    names: list[str]
    #: why the role cannot work with these hosts, or ''
    error: str
    is_verifying: bool
    #: false with an error, with ``others``, and in verify
    may_change: bool
    needs_lock: bool
    #: whether the play has no other cluster of this system. Then no other change comes between its plan and its turn.
    is_alone: bool


class ScopesResult(TaskResult, total=False):
    """Once for a run of a role."""

    stages: list[Stage]
    #: pass -> host -> the position of its stage. A pass works on all its clusters at once: see ``passes.py``.
    passes: dict[Pass, dict[str, int]]
    #: random. With it, the nodes make digests of secrets that can be compared within this run only.
    salt: str


class NodeResult(TypedDict):
    """The ``node_*`` variables of a host, and the state of its prerequisites."""

    variables: Variables
    params: node_types.Params
    state: node_types.State


class HealthCommandResult(TypedDict):
    """The command steadfast-health on one host."""

    query: InstalledQuery
    installed: Installed
    #: see ``Settings``
    arguments: dict[str, Any]
    #: its ``ha_client_ports``, not checked yet
    client_ports: object


class HostResult(TaskResult, total=False):
    """The steps params and state, on each host."""

    #: by their full names
    variables: Variables
    #: unknown variables with a prefix of this run
    other_variables: list[str]
    #: its ``ha_accept``
    accepted: list[str]
    params: Any
    state: Any
    #: only in a run that makes settings or does chores
    node: NodeResult
    #: only in a run that makes settings
    health_command: HealthCommandResult
    #: only in a main run, if an earlier one has left a checkpoint
    checkpoint: Difference
    #: only if the node was read without the lock: see ``parse_trace``. Empty if another run had it.
    lock_trace: str


class ValuesResult(TaskResult, total=False):
    """The step values, once."""

    by_host: Mapping[str, Any]
    node: Mapping[str, node_types.Values]


class NodeFiles(TypedDict):
    """What changes on a node beside its system."""

    config: node_types.Config
    validation: CommonValidation


class FilesResult(TaskResult, total=False):
    """The steps render and validate, on each host."""

    config: Any
    secrets: list[str]
    #: SHA-256 of the variables and the rendered files
    digest: str
    #: those from a template of the user
    units: Sequence[RenderedFile]
    validation: Any
    #: programs that a user's unit names and the node lacks; an error unless the run may still install them
    missing_programs: list[str]
    #: the requests that the package manager has granted with fresh lists
    available_packages: list[PackageRequest]
    #: the host as its rendered files would find it, or None if they are those that it has
    machine: Optional[Machine]
    #: what the node gets as a client. So a run with nothing to do needs no further task to see that it is served.
    answers: list[Answer]
    node: NodeFiles


class TransactionData(TypedDict):
    """What the nodes store of a change."""

    change: Change
    scopes: dict[str, Scope]
    #: whether an earlier run has begun its way back
    is_undoing: bool
    #: whether an earlier run has begun it with the variables and files of this run
    is_repeated: bool


class PlanResult(TaskResult, total=False):
    """The step plan, once. The task files choose their tasks by it."""

    #: the refusal, or ''
    error: str
    hosts: list[str]
    #: in a pass: whether the cluster needs its turn, for a change, a refusal or the health check
    is_due: bool
    #: The variable ansible_check_mode does not show the keyword check_mode.
    is_check_mode: bool
    #: whether a change begins that the nodes have not recorded yet. In check mode: whether one would.
    has_steps: bool
    installs: bool
    #: whether the files are tested again after the packages, and after the settings
    retests_after_packages: bool
    retests_after_settings: bool
    #: whether ports, kernel settings or the like change
    prepares: bool
    #: the hosts that get them only after the others have been judged
    later_hosts: list[str]
    changes: bool
    #: whether the run ends with the health check
    checks: bool
    #: only in check mode: the hosts that would change
    pending_hosts: list[str]
    #: see ``StepData``. They have only the steps that this run carries out: none in check mode.
    steps: dict[str, HostSteps]
    turns: list[TurnData]
    phases: list[str]
    #: see ``Plan``
    expected: Mapping[str, Arguments]
    next_round: str
    outcome: str
    #: whether the settings or chores are checked afterwards, and whether the facts of Ansible are out of date then
    checks_node: bool
    changes_facts: bool
    #: only for the role node: the clusters to lock
    clusters: Sequence[object]
    baseline: Baseline
    #: the findings that the plan has warned of, by their names. The health check does not repeat them.
    warned: list[str]
    #: what the system brings to each host, for an uninstall
    footprints: Footprints
    #: the steps that this run has printed
    shown: list[str]
    #: packages, install, tools or settings -> the steps that the run will have done when that part ends
    done_after: dict[str, list[str]]
    #: the headline of a failure before the first daemon is changed
    changes_so_far: str
    #: whether the change is taken back if it fails
    is_watched: bool
    #: whether a watch comes after all steps
    watches: bool
    #: what serves at the start of this run, and what did before the change, which an earlier run may have begun
    start: Observation
    before: Observation
    #: its name, or ''
    checkpoint: str
    #: what the nodes do with it first
    checkpoint_step: Literal["", "save", "drop", "resume"]
    transaction: TransactionData
    #: only in the plan of a way back
    failure: Failure
    #: only after a way back: the title of the cluster. No later one is changed.
    failed_cluster: str
    #: only for a verb: the rows and the warnings of all its rounds
    all_steps: list[dict[str, str]]
    notes: list[str]


def hand_over_steps(steps: Sequence[Step], hosts: Iterable[str]) -> PlanResult:
    """Return the part of a plan's result by which the task files carry out these steps, and no others."""
    result: PlanResult = to_builtin(describe_steps(steps, hosts))
    return result


class ClientResult(TaskResult, total=False):
    """What a node gets as a client, in the health check."""

    answers: list[Answer]


class WatchResult(TaskResult, total=False):
    """One round of a watch, on each host."""

    began: float
    sight: Sight
    state: Any
    #: in place of the state: why the node cannot be read
    unreadable: str


class JudgeResult(TaskResult, total=False):
    """The same round, once. See ``Judgement``. ``msg`` is the reason if the run has to stop, and else ''."""

    verdict: Verdict
    progress: Progress
    reasons: list[str]
    has_outage: bool
    #: what the rules could not check, if that hides whether clients are served
    doubts: list[str]
    #: the watched step, and its hosts
    step: str
    hosts: list[str]
    #: whether it is one look after a task has failed
    is_afterthought: bool


class CheckpointResult(TaskResult, total=False):
    """What the module cluster_checkpoint returns."""

    difference: Optional[Difference]


class HealthResult(TaskResult, total=False):
    """The health check, once."""

    verdict: Literal["healthy", "unhealthy", "inherited", "again"]
    tries: int
    #: for the next reading, in seconds
    wait: float
    #: The warnings. Ansible would take a key of that name out of the result.
    warned: list[str]
    #: advice, and what was not checked
    notes: list[str]
    findings: list[FindingData]
    #: in a transaction: the errors that the cluster did not have before
    harms: list[str]


class ClusterVerdict(TypedDict):
    """How the work on one cluster has ended."""

    system: str
    hosts: list[str]
    title: str
    #: see ``HealthResult``
    notes: list[str]
    result: VerbResult


class EndResult(TaskResult, total=False):
    """The last task for a cluster, once."""

    #: ``Stage.id`` -> verdict, of this cluster and those before it
    verdicts: dict[str, ClusterVerdict]
    #: ``ha_result``
    statistic: object
    #: after the pass that plans: the hosts whose clusters need their turn, and the ids of the clusters that do not
    due_hosts: list[str]
    ended: list[str]
    #: the ``pending_hosts`` of the latter
    pending_hosts: list[str]


@dataclass(frozen=True)
class Registered(Generic[_ResultT]):
    """The variable of a step. A result is as Ansible has stored it: convert its parts with ``to_builtin``."""

    name: str

    def get(self, task_vars: Variables) -> _ResultT:
        """Return the result of this host or its cluster; it is empty if the task has not succeeded."""
        result = task_vars.get(self.name)
        if result and BY_STAGE in result:
            result = result[BY_STAGE].get(task_vars.get(STAGE, {}).get("id"))
        return cast("_ResultT", result if _has_succeeded(result) else {})

    def collect(self, task_vars: Variables, hosts: Iterable[str]) -> dict[str, _ResultT]:
        """Return host -> result, for those hosts on which the task has succeeded."""
        hostvars = task_vars["hostvars"]
        # A result has no templates. Searching it for them takes long in a large cluster.
        results = {str(host): get_raw_variables(hostvars, host).get(self.name) for host in hosts if host in hostvars}
        return {host: result for host, result in results.items() if _has_succeeded(result)}


def _has_succeeded(result: Optional[TaskResult]) -> bool:
    return bool(result and not any(result.get(key) for key in ("failed", "skipped", "unreachable")))


def has_answered(variables: Variables, roll_call: Sequence[str]) -> bool:
    """Return whether the host with these variables has answered the last roll call of a way back. See go_back.yml."""
    return len(variables.get(ROLL_CALL, ())) == len(roll_call)


STAGE = "__cluster_stage"
#: A step that runs once for several clusters has only this key, with ``Stage.id`` -> result.
BY_STAGE = "by_stage"
ROLL_CALL = "__cluster_roll_call"
MEMBER = Registered[MemberResult]("__cluster_member")
SCOPES = Registered[ScopesResult]("__cluster_scopes")
#: a loop over the members
LOCK = Registered[Variables]("__cluster_lock")
HOST = Registered[HostResult]("__cluster_host")
#: a loop over ``Stage.others``, with a ``HostResult`` for each
OTHER_HOSTS = Registered[Variables]("__cluster_other_hosts")
VALUES = Registered[ValuesResult]("__cluster_values")
FILES = Registered[FilesResult]("__cluster_files")
PLAN = Registered[PlanResult]("__cluster_plan")
#: the last task of a turn. With ``failure`` or ``msg``, the run stops.
TURN = Registered[Variables]("__cluster_turn_result")
#: the fact in which a rescue records why a turn has failed
FAILURE = "__cluster_failure"
#: what SYSTEM_info and node_info return in a health check
STATE = Registered[CommonState]("__cluster_state")
NODE_STATE = Registered[node_types.State]("__cluster_node_state")
CLIENT = Registered[ClientResult]("__cluster_client")
WATCH = Registered[WatchResult]("__cluster_watch")
JUDGE = Registered[JudgeResult]("__cluster_judge")
DIFFERENCE = Registered[CheckpointResult]("__cluster_difference")
#: a task of a way back. In ``stays`` it may name what it has left.
UNDONE = Registered[Variables]("__cluster_undone")
HEALTH = Registered[HealthResult]("__cluster_health")
END = Registered[EndResult]("__cluster_result")
