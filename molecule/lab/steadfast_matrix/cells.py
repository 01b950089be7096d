# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is played: systems, faults, and the cells that they make."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

SERVING = "serving"
IDLE = "idle"
#: A cell that shows a range is played so often.
RUNS = 3
#: the faults that are also played under load: the planned stop, and the power loss
LOADED_FAULTS = ("daemon-stop", "power")


@dataclass(frozen=True)
class Fault:
    """One row of a table."""

    name: str
    title: str
    #: of the module drill_fault
    kind: str
    options: Mapping[str, object] = field(default_factory=dict)
    #: for ``unplug``: the network of the lab
    cable: str = ""
    #: the system of the example that answers this fault, and is drilled; empty for that of the table
    drilled_system: str = ""
    #: false if an idle node has nothing that this fault could break
    hits_idle_node: bool = True


@dataclass(frozen=True)
class System:
    """One table. ``name`` is also that of the example and of the playbook."""

    name: str
    title: str
    faults: Sequence[Fault]
    #: the unit that must never run on two nodes
    single_unit: str = ""
    #: the faults that freeze what answers clients. Their cost depends on the moment within the interval of a check.
    frozen_services: Sequence[str] = ("service-freeze",)


@dataclass(frozen=True)
class Cell:
    """One fault on one node."""

    system: System
    fault: Fault
    #: SERVING or IDLE
    node: str
    #: the name of the remedy that the cluster has, or ''
    remedy: str = ""
    is_loaded: bool = False
    #: from 1 to RUNS
    run: int = 1

    @property
    def is_hiccup(self) -> bool:
        """Whether the fault must move nothing."""
        return self.fault in HICCUPS.get(self.system.name, ())

    @property
    def name(self) -> str:
        """Unique in its system: ``partition/idle``, ``partition/idle+fencing``, or ``power/serving+load+2``."""
        parts = [self.node, self.remedy, "load" if self.is_loaded else "", str(self.run) if self.run > 1 else ""]
        return f"{self.fault.name}/{'+'.join(filter(None, parts))}"

    def list_runs(self) -> list[Cell]:
        """Return this cell, and its repetitions if it shows a range."""
        has_range = self.is_loaded or (self.node == SERVING and self.fault.name in self.system.frozen_services)
        return [replace(self, run=run) for run in range(1, RUNS + 1)] if has_range else [self]


def _list_process_faults(name: str, program: str, unit: str = "") -> list[Fault]:
    """Without ``unit``, the drill takes that of the system."""
    options = {"unit": unit} if unit else {}
    return [
        Fault(f"{name}-stop", f"{program} is stopped", "service_stop", options),
        Fault(f"{name}-kill", f"{program} is killed", "process_kill", {**options, "processes": "all"}),
        Fault(f"{name}-freeze", f"{program} is frozen", "freeze", options),
    ]


_MACHINE = (
    Fault("power", "Power loss", "power_off"),
    Fault("reboot", "Reboot", "reboot"),
    Fault("cable-eth0", "Cable of eth0, to the clients", "unplug", cable="service"),
    Fault("cable-eth1", "Cable of eth1", "unplug", cable="cluster"),
    Fault("partition", "Partition: no peer is reached, but the clients are", "cut"),
    Fault("firewall", "A firewall drops all input", "cut", {"peers": ["0.0.0.0/0", "::/0"], "direction": "in"}),
    Fault("disk", "/var/lib and /var/log are full", "disk_full", {"path": "/var/lib", "reserve_mb": 0}),
)
_NGINX = _list_process_faults("service", "nginx", "nginx.service")
_SINGLE_NGINX = [replace(fault, hits_idle_node=False) for fault in _NGINX]
_APACHE = [
    replace(fault, drilled_system="keepalived") for fault in _list_process_faults("apache", "Apache", "apache2.service")
]

_BUSY = Fault("busy", "All workers are busy", "crowd", {"unit": "nginx", "seconds": 30}, hits_idle_node=False)
_NGINX_HICCUPS = (
    _BUSY,
    # acassen/keepalived#2289, and SUSE's document 000020521 for Pacemaker: checks time out, and the service moves.
    Fault("overload", "50 processes use all processors", "overload", {"seconds": 30}, hits_idle_node=False),
    Fault("slow-answer", "nginx answers after 3 s", "pause", {"unit": "nginx", "seconds": 3}, hits_idle_node=False),
    Fault("service-reload", "nginx is reloaded", "reload", {"unit": "nginx"}, hits_idle_node=False),
)
_ROUTER = Fault("router", "No node reaches the router for 30 s", "no_router", {"seconds": 30}, hits_idle_node=False)
#: A system -> the faults that must move nothing. Their kinds are those of ``hiccups.py``.
HICCUPS: Mapping[str, Sequence[Fault]] = {
    "heartbeat": (*_NGINX_HICCUPS, _ROUTER),
    "keepalived": (*_NGINX_HICCUPS, _ROUTER),
    "pacemaker": _NGINX_HICCUPS,
    "tomcat": (replace(_BUSY, options={"unit": "apache2", "seconds": 45}, drilled_system="keepalived"),),
    "elasticsearch": (
        Fault("pause", "Elasticsearch pauses for 20 s", "pause", {"unit": "elasticsearch", "seconds": 20}),
        Fault("short-cut", "No peer is reached for 5 s", "no_peers", {"seconds": 5}),
    ),
}

SYSTEMS: Mapping[str, System] = {
    system.name: system
    for system in (
        System(
            "heartbeat",
            "heartbeat",
            [*_list_process_faults("daemon", "heartbeat"), *_SINGLE_NGINX, *_MACHINE],
            "nginx.service",
        ),
        System(
            "keepalived",
            "keepalived",
            [*_list_process_faults("daemon", "keepalived"), *_NGINX, *_MACHINE],
        ),
        System(
            "pacemaker",
            "Pacemaker",
            [
                *_list_process_faults("daemon", "Pacemaker"),
                *_list_process_faults("corosync", "corosync", "corosync.service"),
                *_SINGLE_NGINX,
                *_MACHINE,
            ],
            "nginx.service",
        ),
        System(
            "redis_cluster",
            "Redis Cluster",
            [
                *_list_process_faults("daemon", "Redis"),
                Fault("daemon-restart", "Redis is restarted", "service_restart"),
                *_MACHINE,
            ],
            frozen_services=("daemon-freeze",),
        ),
        System(
            "elasticsearch",
            "Elasticsearch",
            [*_list_process_faults("daemon", "Elasticsearch"), *_MACHINE],
            frozen_services=("daemon-freeze",),
        ),
        System(
            "tomcat",
            "Tomcat behind mod_jk",
            [*_list_process_faults("daemon", "Tomcat"), *_APACHE, *_MACHINE],
            frozen_services=("daemon-freeze", "apache-freeze"),
        ),
    )
}


def list_cells(system: System) -> Iterator[Cell]:
    """Return the cells of a table, with default variables."""
    for fault in (*system.faults, *HICCUPS.get(system.name, ())):
        yield Cell(system, fault, SERVING)
        if fault.hits_idle_node:
            yield Cell(system, fault, IDLE)


def list_loaded_cells(system: System) -> list[Cell]:
    """Return the cells under load, each once."""
    return [Cell(system, fault, SERVING, is_loaded=True) for fault in system.faults if fault.name in LOADED_FAULTS]
