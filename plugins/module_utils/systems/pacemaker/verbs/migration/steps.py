# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out one step of a migration on this node, and reports what the node is like afterwards."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypedDict

from .....host import inspection, network, systemd
from .....host.process import HostError
from .....pipeline.errors import ValidationError
from ...config.cib.elements import normalize_address
from ...config.layout import Layout
from ...config.nodes import build_expectation
from ...read.cli import Cli
from ...read.state import Query, read_state

#: The client of a quorum device would start corosync again, also at the next boot.
_CLUSTER_SERVICES = ("pacemaker", "qdevice", "corosync")
#: A rollback checks that the first one exists.
_FILES = ("haresources", "ha.cf", "authkeys")
#: the steps that ask Pacemaker -> the findings that do not count there
_TOLERATED: Mapping[str, Sequence[str]] = {
    "check_maintenance": ("maintenance", "probes"),
    "check_healthy": ("probes", "corosync", "device", "takeover"),
    "check_finish": (),
}


class NodeReport(TypedDict):
    """A node after a step."""

    #: heartbeat, pacemaker, corosync -> ActiveState
    units: dict[str, str]
    has_files: bool
    #: the addresses of the resources that it has, and the directories of the resources that are mounted
    addresses: list[str]
    mounts: list[str]
    #: the problems of the cluster; read only in the steps that check it
    problems: list[str]
    is_in_maintenance: bool
    #: why the step has failed here, or ''
    error: str


@dataclass(frozen=True)
class ConvertedNode:
    """This node, and the resources that move from one manager to the other."""

    cli: Cli
    layout: Layout
    config_dir: str
    addresses: Sequence[str]
    directories: Sequence[str]
    timeout_s: float
    heartbeat_unit: str = "heartbeat.service"

    def list_addresses(self) -> list[str]:
        """Return the addresses of the resources that this node has. Raises HostError if that cannot be told."""
        own_addresses = {
            entry["address"] for entries in network.read_interfaces(self.cli.run).values() for entry in entries
        }
        if not own_addresses:
            raise HostError("the addresses of this node cannot be read. Check that 'ip address' works")
        return [
            address for address in dict.fromkeys(map(normalize_address, self.addresses)) if address in own_addresses
        ]

    def list_mounts(self) -> list[str]:
        """Return the directories of the resources that are mounted here."""
        return [path for path in dict.fromkeys(self.directories) if not self.cli.run(["mountpoint", "-q", path])[0]]

    def set_property(self, name: str, value: str = "") -> None:
        """Set a property of the cluster, or delete it. Raises HostError."""
        change = ["--update", value] if value else ["--delete"]
        self.cli.check_output("crm_attribute", "--type", "crm_config", "--name", name, *change)

    def stop_unit(self, name: str) -> None:
        """Stop and disable a unit, if the node has it. A later run of a role may start it again. Raises HostError."""
        if systemd.read_unit(self.cli.run, name, "LoadState").get("LoadState") == "loaded":
            systemd.mark_stop(name)
            systemd.systemctl(self.cli.run, "disable", "--now", name)


def _hand_over(node: ConvertedNode) -> None:
    """Stop heartbeat on its last node, and end Pacemaker's maintenance mode. Raises HostError.

    The outage lasts from the stop until Pacemaker has started the resources. So nothing else comes between.
    """
    systemd.systemctl(node.cli.run, "disable", node.heartbeat_unit)
    systemd.mark_stop(node.heartbeat_unit)
    systemd.systemctl(node.cli.run, "stop", node.heartbeat_unit)
    if leftovers := [*node.list_addresses(), *node.list_mounts()]:
        raise HostError(f"heartbeat has left {', '.join(leftovers)} behind. Remove that (ip address del, umount)")
    node.set_property("maintenance-mode")


def _stop_resources(node: ConvertedNode) -> None:
    """Let Pacemaker stop all resources, then put it back into maintenance mode without startup probes."""
    # First, because a cluster that leaves its maintenance would start everything.
    node.set_property("stop-all-resources", "true")
    node.set_property("maintenance-mode")
    node.cli.wait_until_idle(node.timeout_s)
    # Otherwise it would start the resources beside heartbeat when it is built the next time.
    node.set_property("maintenance-mode", "true")
    node.set_property("enable-startup-probes", "false")
    node.set_property("stop-all-resources")


def _stop_cluster(node: ConvertedNode) -> None:
    for service in _CLUSTER_SERVICES:
        node.stop_unit(node.layout["services"][service])


def _remove_heartbeat_files(node: ConvertedNode) -> None:
    for name in _FILES:
        with contextlib.suppress(FileNotFoundError):
            os.unlink(f"{node.config_dir}/{name}")


#: the steps that change a node
CHANGES: Mapping[str, Callable[[ConvertedNode], object]] = {
    "stop_standby": lambda node: node.stop_unit(node.heartbeat_unit),
    "hand_over": _hand_over,
    "enable_probes": lambda node: node.set_property("enable-startup-probes"),
    "stop_resources": _stop_resources,
    "stop_cluster": _stop_cluster,
    "start_heartbeat": lambda node: systemd.systemctl(node.cli.run, "enable", "--now", node.heartbeat_unit),
    "remove_files": _remove_heartbeat_files,
}


def run_migration_step(node: ConvertedNode, step: str) -> NodeReport:
    """Run a migration step on this node ('' for none), and report its state and any error. Raises HostError."""
    problems: list[str] = []
    error = ""
    is_in_maintenance = False
    try:
        if step in CHANGES:
            CHANGES[step](node)
        if step in _TOLERATED:
            wait_s = 0 if step == "check_finish" else node.timeout_s
            query = Query(node.layout, build_expectation(_TOLERATED[step]), wait_s=wait_s)
            state = read_state(inspection.Inspector(node.cli.run), node.cli, query)
            problems = state["problems"]
            is_in_maintenance = state["maintenance_mode"]
    except (HostError, ValidationError, OSError) as failure:
        error = str(failure)
    services = node.layout["services"]
    units = {"heartbeat": node.heartbeat_unit, "pacemaker": services["pacemaker"], "corosync": services["corosync"]}
    return NodeReport(
        units={
            name: systemd.read_unit(node.cli.run, unit, "ActiveState").get("ActiveState", "unknown")
            for name, unit in units.items()
        },
        has_files=os.path.exists(f"{node.config_dir}/{_FILES[0]}"),
        addresses=node.list_addresses(),
        mounts=node.list_mounts(),
        problems=problems,
        is_in_maintenance=is_in_maintenance,
        error=error,
    )
