# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node reports to a check-up. All of it is plain data, and none of it is a secret."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Generic, TypedDict, TypeVar

from ..host.network import Interfaces
from ..host.packet_filter import Verdict
from ..pipeline.exposure import Exposure

DetailsT = TypeVar("DetailsT")


@dataclass
class Member(Generic[DetailsT]):
    """One daemon of a cluster. It runs, or it is configured and does not run. A host can have several."""

    #: what only the rules of its system need: a TypedDict
    details: DetailsT
    #: Members that have one of these in common are one cluster: node ids, VIPs, the id of the cluster.
    keys: list[str]
    #: the name of the cluster, if it has one
    cluster_name: str = ""
    #: What tells it from other members on this host, such as its port. Empty if there can only be one.
    instance: str = ""
    #: If the system has several programs: tomcat or mod_jk. Only members with the same program are compared.
    program: str = ""
    #: a few words for the picture: "master of 192.0.2.10", "replica"
    role: str = ""
    #: whether clients are served by it now
    is_serving: bool = False
    #: 0 if it does not run
    pid: int = 0
    #: The units that have to start at boot, with their suffix. Empty if it was started by hand.
    units: list[str] = field(default_factory=list)
    version: str = ""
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
    #: the addresses that can move to it, with their prefix lengths
    vips: list[str] = field(default_factory=list)
    #: Files that it reads only when it starts or is reloaded, and never writes itself.
    files: list[str] = field(default_factory=list)
    #: when it was last reloaded, in seconds since 1970; 0 if only its unit can tell
    reloaded_at: float = 0.0
    #: each file or setting that has to be equal on all members -> ``Node.digest`` of its content
    shared: dict[str, str] = field(default_factory=dict)
    #: PEM files
    certificates: list[str] = field(default_factory=list)
    #: what the program's own test says against the files
    config_errors: list[str] = field(default_factory=list)
    #: each thing that could not be read, with the reason
    not_checked: list[str] = field(default_factory=list)
    #: its name in the inventory; the controller sets it
    host: str = ""

    @property
    def label(self) -> str:
        """For messages: ``db1:7000``."""
        return f"{self.host}:{self.instance}" if self.instance else self.host


class Machine(TypedDict):
    """A host, with what concerns its members."""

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
    #: each of ``Member.peers`` -> its addresses, as this host resolves it
    addresses: dict[str, list[str]]
    #: Kernel settings: vm.overcommit_memory, net.ipv4.ip_nonlocal_bind, and some of each interface.
    sysctl: dict[str, str]
    #: when automatic updates are installed, or ''
    update_time: str
    #: the clock of the host when the reading began and ended. The controller subtracts its own.
    clock: list[float]
    #: each of ``Member.units`` -> whether it starts at boot
    starts_at_boot: dict[str, bool]
    #: the id of each member's process -> the files and programs that have changed since it has read them
    changed_files: dict[str, list[str]]
    #: each of ``Member.certificates`` that expires soon or cannot be read -> the message
    certificates: dict[str, str]
    #: each of ``Member.ports`` that the firewall closes -> the command or file that shows it
    closed_ports: dict[str, str]
    #: ports of which the firewall's rules do not tell
    unknown_ports: list[str]
    #: each of ``Member.exposures``, as ``RULE PORT`` -> whether the firewall lets a stranger in. Also that of qnetd.
    exposures: dict[str, Verdict]
