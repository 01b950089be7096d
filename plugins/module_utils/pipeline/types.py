# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that travels between the steps. Each system extends the ``Common*`` types with its own keys.

Ansible registers the result of each step, so all of it is plain data: TypedDict, list, str, int, float, bool, None.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Generic, Literal, NamedTuple, Optional, TypedDict, TypeVar, Union

from ..catalogue.acceptance import Acceptance
from ..catalogue.facts import Machine
from ..catalogue.finding import FindingData
from ..catalogue.reader import StateParts

#: Variables of the inventory and of a role, as Ansible delivers them.
Variables = Mapping[str, Any]
#: Arguments for a module or a task file. Every TypedDict fits.
Arguments = Mapping[str, object]

#: What the daemon of a node needs in order to run the new files. ``write``: the daemon is left as it is.
Action = Literal["none", "write", "reload", "restart", "start"]
#: What may still come before a daemon is changed: a setting of this run, or a chore of the role node.
Prerequisite = Literal[
    "network",
    "watchdog",
    "disks",
    "packages",
    "services",
    "hostname",
    "hosts",
    "firewall",
    "sysctl",
    "time",
    "repositories",
]
#: The value of a variable.
Value = Union[str, int, float, bool, None, Sequence["Value"], Mapping[str, "Value"]]


class CommonParams(TypedDict):
    """The checked variables of one host. The keys are the role's variables without the role's prefix."""

    #: the name of the host in the inventory
    host: str
    members: list[str]
    absent_members: list[str]
    #: seconds to wait until a changed node is healthy
    settle_timeout: int


class CommonState(StateParts):
    """What the module SYSTEM_info returns."""

    running: bool
    #: Why a rolling change must not go on after this node, judged without the other nodes. Sentences for people.
    problems: list[str]


class DaemonState(CommonState):
    """The state of a node with one daemon."""

    #: If an operator has stopped the daemon: a warning with the command that starts it. Otherwise ''.
    manual_stop: str


class Unmet(TypedDict):
    """An error that a pending prerequisite may still remove, for example a missing interface."""

    #: While one of these is pending, the error does not stop the run. It is checked again afterwards.
    prerequisites: list[Prerequisite]
    message: str


class CommonValidation(TypedDict):
    """What the module SYSTEM_info returns for the rendered files. It must not contain secrets."""

    #: why this node cannot run the new files; any error stops the run before the plan
    errors: list[str]
    #: what gates on the node object to, each with its host
    findings: list[FindingData]
    unmet: list[Unmet]
    warnings: list[str]
    #: whether the run would change this node; in check mode the task reports this as "changed"
    is_pending: bool
    #: one unified diff for each file that differs
    diffs: list[str]


ParamsT = TypeVar("ParamsT", bound=CommonParams)
StateT = TypeVar("StateT", bound=CommonState)
ValuesT = TypeVar("ValuesT")
ConfigT = TypeVar("ConfigT")
ValidationT = TypeVar("ValidationT", bound=CommonValidation)
_ShapeT = TypeVar("_ShapeT")


@dataclass(frozen=True)
class Request:
    """What the operator asks of a run. In the main playbook, all fields but the first have their defaults."""

    #: ``ha_accept``
    acceptance: Acceptance = field(default_factory=Acceptance)
    verb: str = ""
    #: ``ha_node``: the inventory name of a member that is in this run
    node: str = ""
    #: ``ha_resource``: what to move, such as a group or a shard. Empty: all that can move.
    resource: str = ""
    #: ``ha_secrets``: the names of the secrets to rotate. Empty: those that only the nodes share.
    secrets: Sequence[str] = ()
    #: ``ha_revoke``: the second run of a rotation, after which clients cannot use the former secret
    revoke: bool = False
    #: ``ha_backup``: where the backup is
    backup: str = ""
    #: ``ha_confirm``: the consent that ``Plan.consent`` asks for
    confirm: bool = False
    #: ``ha_delete_data``: uninstall deletes the data, too
    delete_data: bool = False
    #: ``Plan.next_round`` of the last plan of this run; empty at first
    round: str = ""


@dataclass(frozen=True)
class HostInput:
    """What the step params gets for one host.

    ``variables`` has every variable of the argument spec, converted to its type, with the defaults of sub-options
    filled in. The system's own prefix is removed: ``heartbeat_deadtime`` is ``deadtime``. The key ``host`` is added.
    """

    variables: Variables
    group_names: Sequence[str]
    #: Returns the content of a file on the node, or b"" if it does not exist. Costs one round trip.
    read_node_file: Callable[[str], bytes]
    #: Returns the content of a file on the controller, searched like ``src`` of ansible.builtin.copy.
    read_local_file: Callable[[str], bytes]
    request: Request = field(default_factory=Request)


def select_keys(shape: type[_ShapeT], data: Variables) -> _ShapeT:
    """Return the entries of ``data`` that the TypedDict ``shape`` declares. Raises KeyError if one is missing."""
    return shape(**{key: data[key] for key in shape.__annotations__})


@dataclass(frozen=True)
class StateQuery(Generic[ParamsT]):
    """What is known when the state of a node is read."""

    #: None in a drill, which runs without the role and its defaults
    params: Optional[ParamsT]
    #: Returns a variable of a host by its full name, or None if it is not set: ``get_variable(host, name)``.
    get_variable: Callable[[str, str], Any]
    #: the host whose state is read
    host: str
    #: members that are down on purpose
    absent: Sequence[str]
    #: whether a drill has caused a fault, and has not cleaned up after it yet
    is_fault_measured: bool = False
    request: Request = field(default_factory=Request)


@dataclass(frozen=True)
class Host(Generic[ParamsT, StateT, ValuesT]):
    """What the step render gets for one host."""

    params: ParamsT
    state: StateT
    values: ValuesT


class OtherCluster(NamedTuple):
    """For messages: the cluster of a host, and that of this run. Each is a group with its hosts."""

    name: str
    own_name: str


#: The result of a step that has not run. No function that a step calls reads the result of a later one.
_NOT_YET: Any = None


@dataclass(frozen=True)
class Node(Generic[ParamsT, StateT, ValuesT, ConfigT, ValidationT]):
    """One host in this run, with the result of each step so far."""

    #: its name in the inventory
    host: str
    params: ParamsT
    state: StateT
    values: ValuesT = _NOT_YET
    config: ConfigT = _NOT_YET
    validation: ValidationT = _NOT_YET


def build_nodes(params: Mapping[str, Any], states: Mapping[str, Any]) -> dict[str, Node[Any, Any, Any, Any, Any]]:
    """Return the nodes after the first two steps, in the order of ``params``."""
    return {host: Node(host, host_params, states[host]) for host, host_params in params.items()}


@dataclass(frozen=True)
class Cluster(Generic[ParamsT, StateT, ValuesT, ConfigT, ValidationT]):
    """A cluster, as far as the steps have read and computed it."""

    #: all members, also those that are absent
    members: Sequence[str]
    #: the hosts in this run, by their inventory names
    nodes: Mapping[str, Node[ParamsT, StateT, ValuesT, ConfigT, ValidationT]]
    #: by their full names, with those of ``node_*`` that are known. No remedy advises what they have.
    variables: Mapping[str, Variables] = field(default_factory=dict)
    #: Only for the step plan: each host as it will be when it gets the rendered files.
    machines: Mapping[str, Machine] = field(default_factory=dict)
    #: Only for the step values: the system's inventory variables of all hosts outside of this run, without the prefix.
    #: Also ``group_names``, ``ansible_host`` and ``node_cluster_address``. Role defaults are not included.
    inventory: Mapping[str, Variables] = field(default_factory=dict)
    #: The settings that this run has yet to make. In check mode, also the chores that the role node has yet to do.
    pending_prerequisites: Sequence[str] = ()
    #: In check mode, earlier tasks of the play have not installed what they would.
    is_check_mode: bool = False
    request: Request = field(default_factory=Request)
    #: Only for the step plan. Takes the former members, and returns those that it must not touch.
    find_other_clusters: Callable[[Sequence[str]], Mapping[str, OtherCluster]] = lambda _hosts: {}

    @property
    def shared_params(self) -> ParamsT:
        """The params of the first host, for variables that apply to the whole run."""
        return next(iter(self.nodes.values())).params

    @property
    def states(self) -> Mapping[str, StateT]:
        """Host -> state, for the functions that also serve verify and drills, where nothing else is known."""
        return {host: node.state for host, node in self.nodes.items()}

    @property
    def rendered(self) -> Mapping[str, Node[ParamsT, StateT, ValuesT, ConfigT, ValidationT]]:
        """The nodes that have their config. In the main run of a system, these are all."""
        return {host: node for host, node in self.nodes.items() if node.config is not _NOT_YET}

    @property
    def validated(self) -> Mapping[str, Node[ParamsT, StateT, ValuesT, ConfigT, ValidationT]]:
        """The nodes that have their validation. In the main run of a system, these are all."""
        return {host: node for host, node in self.nodes.items() if node.validation is not _NOT_YET}

    def add_results(self, **results: Mapping[str, Any]) -> Cluster[ParamsT, StateT, ValuesT, ConfigT, ValidationT]:
        """Return the cluster after further steps. Each keyword is a field of ``Node``, and has host -> result."""
        nodes = {
            host: replace(node, **{name: by_host[host] for name, by_host in results.items() if host in by_host})
            for host, node in self.nodes.items()
        }
        return replace(self, nodes=nodes)


#: A cluster of any system. The pipeline passes it between the steps without looking at the system's own keys.
AnyCluster = Cluster[Any, Any, Any, Any, Any]
