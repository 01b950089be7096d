# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that stop a whole machine: power off and pause.

The kernel sends FIN or RST for the connections of a killed process. A machine without power sends nothing. So all
ports are disabled first, in one system call. Then init is killed, which ends all processes of its pid namespace.
"""

from __future__ import annotations

import signal
import time
from dataclasses import dataclass

from . import freezer, process
from .errors import LabError
from .rtnetlink import BR_STATE_DISABLED, BR_STATE_FORWARDING, LinkSocket
from .state import NodeState
from .topology import NodePlan

KILL_TIMEOUT_SECONDS = 20.0


@dataclass(frozen=True)
class Timestamp:
    """One instant on both clocks, in nanoseconds. The monotonic clock is shared by all processes of the host."""

    wall_ns: int
    monotonic_ns: int

    @classmethod
    def now(cls) -> Timestamp:
        """Return the present instant."""
        return cls(time.time_ns(), time.monotonic_ns())


def cut_ports(links: LinkSocket, ports: list[str]) -> Timestamp:
    """Disable ports at once; return the instant from which no frame passes."""
    links.set_port_state(ports, BR_STATE_DISABLED)
    return Timestamp.now()


def power_off(namespace: str, node: NodePlan, node_state: NodeState) -> Timestamp:
    """Disable all ports, then kill all processes. Return t0, from which no frame passes."""
    with LinkSocket(namespace) as links:
        ports = [cable.port for cable in node.cables if links.has_port(cable.port)]
        t0 = cut_ports(links, ports)
        process.kill(node_state.pid, node_state.started, signal.SIGKILL)
        links.set_links(ports, up=False)
    if node_state.power == "paused":
        # Frozen processes (cgroup v1) die only when they are thawed. Their ports are already disabled.
        try:
            freezer.set_frozen(node_state.pid, False, timeout=KILL_TIMEOUT_SECONDS)
        except (OSError, LabError):
            if process.is_alive(node_state.pid, node_state.started):
                raise
    if not process.kill(node_state.pid, node_state.started, signal.SIGKILL, wait=KILL_TIMEOUT_SECONDS):
        raise LabError(
            f"{node.name} did not die within {KILL_TIMEOUT_SECONDS:.0f} s; a process hangs in the kernel, see dmesg"
        )
    node_state.power = "off"
    return t0


def pause(namespace: str, node: NodePlan, node_state: NodeState, *, kernel_alive: bool) -> Timestamp:
    """Freeze a machine and return t0.

    Normally it is as silent as a suspended virtual machine. With `kernel_alive` only its processes stand still; its
    kernel goes on answering pings and acknowledging TCP, as on a machine whose disk hangs.
    """
    with LinkSocket(namespace) as links:
        t0 = Timestamp.now()
        if not kernel_alive:
            t0 = cut_ports(links, [cable.port for cable in node.cables if links.has_port(cable.port)])
        freezer.set_frozen(node_state.pid, True)
    node_state.power = "paused"
    return t0


def resume(namespace: str, node: NodePlan, node_state: NodeState, unplugged: frozenset[str]) -> Timestamp:
    """Let a frozen machine go on, as if no time had passed for it; return the instant."""
    with LinkSocket(namespace) as links:
        ports = [cable.port for cable in node.cables if cable.network not in unplugged and links.has_port(cable.port)]
        links.set_port_state(ports, BR_STATE_FORWARDING)
        freezer.set_frozen(node_state.pid, False)
        node_state.power = "on"
        return Timestamp.now()
