# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules know of a cluster. It comes from running nodes, or from the files that a run has rendered."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Generic, Literal, NamedTuple, Optional, TypedDict, TypeVar

from ..checkpoint.types import Summary
from ..host.certificates import Expiry
from ..host.client import Answer, Endpoint
from ..host.listeners import Listener, Offer
from ..host.network import Interfaces
from ..host.packet_filter import Verdict
from ..host.start_programs import StartPrograms
from .exposure import Exposure
from .finding import Finding, Level, Refusal

#: files: what the configuration says. runtime: what the daemons report. machine: see ``Machine``.
#: slow: what takes long to read, such as backups. clients: see ``Clients``. variables: what the inventory declares.
Part = Literal["files", "runtime", "machine", "slow", "clients", "variables"]
#: The parts that the reader of a system can fill.
NODE_PARTS: Sequence[Part] = ("files", "runtime", "machine", "slow")

FilesT = TypeVar("FilesT")
RuntimeT = TypeVar("RuntimeT")


class Setting(NamedTuple):
    """Something that should be equal on all members."""

    #: as it is written; for a secret or a whole file, its ``Node.digest``
    value: str
    #: ``FILE:LINE``, a file, or ''
    location: str = ""
    is_digest: bool = False
    #: of a difference
    level: Level = "high"
    refusal: Optional[Refusal] = None


@dataclass
class Member(Generic[FilesT, RuntimeT]):
    """One daemon of a cluster. It runs, or it is configured and does not run. A host can have several.

    The fields of a part that was not read keep their defaults. None of them has a secret.
    """

    #: For the rules of its system. None if that part was not read, or cannot be understood.
    files: Optional[FilesT] = None
    #: The same for the parts runtime and slow.
    runtime: Optional[RuntimeT] = None

    #: its name in the inventory; the controller sets it
    host: str = ""
    #: What tells it from other members on this host, such as its port. Empty if there can only be one.
    instance: str = ""
    #: If the system has several programs: tomcat or mod_jk. Only members with the same program are compared.
    program: str = ""
    #: Members that have one of these in common are one cluster: node ids, VIPs, the id of the cluster.
    keys: list[str] = field(default_factory=list)
    #: the name of the cluster, if it has one
    cluster_name: str = ""
    #: What the node has judged itself, each with its ``rule``: tests by the program, and rules over secrets.
    findings: list[Finding] = field(default_factory=list)
    #: each thing that could not be read, with the reason
    not_checked: list[str] = field(default_factory=list)

    # The part files.
    #: each name or address by which it knows a member -> where that is written, as ``FILE:LINE`` or a command
    peers: dict[str, str] = field(default_factory=dict)
    #: those of ``peers`` that it never resolves, such as the node names of heartbeat
    labels: list[str] = field(default_factory=list)
    #: its own names in the cluster, if they may differ from those of its host
    aliases: list[str] = field(default_factory=list)
    #: what its firewall has to let in: ``tcp/7000``, ``udp/5405``, ``vrrp``
    ports: list[str] = field(default_factory=list)
    #: its ports that ask for no login
    exposures: list[Exposure] = field(default_factory=list)
    #: the addresses that can move to it, with their prefix lengths if they are known
    vips: list[str] = field(default_factory=list)
    #: each VIP for which both are named, as ``ADDRESS/PREFIX`` -> its interface
    vip_interfaces: dict[str, str] = field(default_factory=dict)
    #: Files that it reads only when it starts or is reloaded, and never writes itself.
    paths: list[str] = field(default_factory=list)
    #: the name of each file or setting that should be equal on all members, as one word -> what it has
    shared: dict[str, Setting] = field(default_factory=dict)
    #: PEM files
    certificates: list[str] = field(default_factory=list)
    #: how to renew them, if a playbook does that
    renewal: str = ""
    #: the units, without their suffix, that have to run on the holder of its VIPs
    services: list[str] = field(default_factory=list)
    #: whether a takeover may bring files that are missing now, such as those on a shared disk
    may_get_files: bool = False
    #: only for rendered files: the kernel settings that the run makes for it
    sysctl: dict[str, str] = field(default_factory=dict)

    # The part runtime.
    #: 0 if it does not run
    pid: int = 0
    #: The units that have to start at boot, with their suffix. Empty if it was started by hand.
    units: list[str] = field(default_factory=list)
    version: str = ""
    #: a few words for the picture: "master of 192.0.2.10", "replica of db1:7000"
    role: str = ""
    #: whether clients are served by it now
    is_serving: bool = False
    #: for systems with VIPs: whether it serves, or would in a takeover
    can_serve: bool = False
    #: whether an operator has drained it
    is_drained: bool = False
    #: whether it is right not to start it at boot
    may_start_by_hand: bool = False
    #: If an operator has stopped it: a sentence that says so, with the command that starts it.
    manual_stop: str = ""
    #: those of ``vips`` that clients can find on its host, without prefix lengths
    held_vips: list[str] = field(default_factory=list)
    #: what it offers at the VIPs that it holds
    offers: list[Offer] = field(default_factory=list)
    #: for each of its units
    start_programs: list[StartPrograms] = field(default_factory=list)
    #: when it was last reloaded, in seconds since 1970; 0 if only its unit can tell
    reloaded_at: float = 0.0

    @property
    def label(self) -> str:
        """For messages: ``db1:7000``."""
        return f"{self.host}:{self.instance}" if self.instance else self.host


class ClosedPort(TypedDict):
    """Where a firewall closes a port."""

    #: the command or the file that shows it
    source: str
    #: whether that is a file, which counts after the next boot
    is_at_boot: bool


class Machine(TypedDict):
    """A host, with what concerns its members. What a dictionary lacks is not known."""

    #: as ``uname -n`` prints it
    hostname: str
    #: equal for hosts on one physical machine, if that is visible
    physical_id: str
    #: a digest of /etc/machine-id, or ''
    machine_id: str
    #: the name of a hypervisor that hides the physical machine, or ''
    hypervisor: str
    interfaces: Interfaces
    mtus: dict[str, int]
    #: each of ``Member.peers`` -> its addresses, as this host resolves it. Addresses are left out, except loopback.
    addresses: dict[str, list[str]]
    #: Kernel settings: vm.overcommit_memory, net.ipv4.ip_nonlocal_bind, and some of each interface.
    sysctl: dict[str, str]
    #: when automatic updates are installed, or ''
    update_time: str
    #: the units of its members that needrestart restarts after each run of apt
    needrestart_units: list[str]
    #: the same for automatic updates: unit -> the package whose update restarts it
    updated_packages: dict[str, str]
    #: pid of a member -> those of these units that belong to it. A check-up has the members of all systems.
    units_by_pid: dict[str, list[str]]
    #: the names of members that cloud-init takes out of /etc/hosts at the next boot
    lost_names: list[str]
    #: the clock of the host when the reading began and ended. The controller subtracts its own.
    clock: list[float]
    #: each of ``Member.units`` -> whether it starts at boot
    starts_at_boot: dict[str, bool]
    #: the id of each member's process -> the files and programs that have changed since it has read them
    changed_files: dict[str, list[str]]
    #: each of ``Member.certificates``
    certificates: dict[str, Expiry]
    #: each of ``Member.ports`` that the firewall closes
    closed_ports: dict[str, ClosedPort]
    #: ports of which the firewall's rules do not tell
    unknown_ports: list[str]
    #: each of ``Member.exposures``, as ``RULE PORT`` -> whether the firewall lets a stranger in. Also that of qnetd.
    exposures: dict[str, Verdict]
    #: each of ``Member.services`` that can test its configuration -> the error, or ''
    config_tests: dict[str, str]
    #: only with the slow part: each service that runs and would not start again -> why
    restart_errors: dict[str, str]
    #: with the part slow: each of ``Member.services`` -> why root should not run commands of that unit
    unsafe_services: dict[str, list[str]]
    #: if a member has ``services``: the TCP sockets that wait for clients
    sockets: list[Listener]
    #: the former states that runs have saved, by their names
    checkpoints: dict[str, Summary]


@dataclass(frozen=True)
class Clients:
    """What the nodes have got when they asked each other as clients."""

    #: The entries of ``ha_client_ports``. An empty address means every VIP. None if the variable is not set.
    declared: Optional[Sequence[Endpoint]] = None
    #: node -> what it has got
    answers: Mapping[str, Sequence[Answer]] = field(default_factory=dict)
    #: for systems with VIPs: running node -> what it offers
    offers: Mapping[str, Sequence[Offer]] = field(default_factory=dict)
    #: for the others: running node -> where it waits for clients, without loopback
    ports: Mapping[str, Sequence[Endpoint]] = field(default_factory=dict)


@dataclass(frozen=True, eq=False)
class Facts(Generic[FilesT, RuntimeT]):
    """One cluster."""

    system: str
    #: the parts that are known
    parts: Collection[Part]
    members: Sequence[Member[FilesT, RuntimeT]]
    #: the part machine: all hosts of the run that have answered
    machines: Mapping[str, Machine] = field(default_factory=dict)
    #: each of ``Member.peers`` -> the host of the run that it means, or ''
    peer_hosts: Mapping[str, str] = field(default_factory=dict)
    #: the part clients
    clients: Clients = field(default_factory=Clients)
    #: the part variables: running host -> what it lacks of its variables
    missing: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: the members that are down on purpose
    absent: Sequence[str] = ()
    #: whether the role has just applied its variables
    is_end_of_run: bool = False
    #: Only in a check-up: unique in the run, and fit for a directory, such as ``keepalived-web1``.
    name: str = ""
    #: Only in a check-up: the members of all clusters of this system, also those of this one.
    all_members: Sequence[Member[FilesT, RuntimeT]] = ()
    #: Only in a check-up: whether a host has not answered, and so may be a member.
    has_silent_hosts: bool = False
    #: Only in the command steadfast-health: the other hosts of the cluster. Each reads itself.
    unread_hosts: Sequence[str] = ()

    @cached_property
    def hosts(self) -> list[str]:
        """The hosts of the members, each once."""
        return list(dict.fromkeys(member.host for member in self.members))

    @cached_property
    def running(self) -> list[Member[FilesT, RuntimeT]]:
        """The members that run."""
        return [member for member in self.members if member.pid]

    @cached_property
    def files(self) -> dict[str, FilesT]:
        """The label of each member whose files are known -> ``Member.files``."""
        return {member.label: member.files for member in self.members if member.files is not None}

    @cached_property
    def runtimes(self) -> dict[str, RuntimeT]:
        """The label of each member whose runtime is known -> ``Member.runtime``."""
        return {member.label: member.runtime for member in self.members if member.runtime is not None}

    @property
    def others(self) -> list[Member[FilesT, RuntimeT]]:
        """The members of the other clusters of this system."""
        member_ids = set(map(id, self.members))
        return [member for member in self.all_members if id(member) not in member_ids]

    @property
    def is_partial(self) -> bool:
        """Whether the cluster may have a member that was not read."""
        return self.has_silent_hosts or bool(self.absent or self.unread_hosts) or not all(self.peer_hosts.values())

    def get_failure_domain(self, host: str) -> str:
        """Return the hosts that fail together with this one. If all do, a shared rule says so; then only this one."""
        together = self._hosts_by_machine.get(self.machines[host]["physical_id"], []) if host in self.machines else []
        return " and ".join(together) if 0 < len(together) < len(self.hosts) else host

    @cached_property
    def _hosts_by_machine(self) -> dict[str, list[str]]:
        hosts: dict[str, list[str]] = {}
        for host in self.hosts:
            if host in self.machines and self.machines[host]["physical_id"]:
                hosts.setdefault(self.machines[host]["physical_id"], []).append(host)
        return hosts


AnyFacts = Facts[Any, Any]
