# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One running lab and everything that can be done to it: the Python API behind the command line.

    from plugins.plugin_utils.lab import Lab
    report = Lab.open("heartbeat").power_off("node1")

Every fault returns a report: `action`, what it was done to, `t0` (the instant from which the fault is in force) and
`done`, each as `{"wall_ns", "monotonic_ns"}`.
"""

from __future__ import annotations

import contextlib
import signal
import time
from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from . import agent_process, faults, power, process, state
from .engine import Engine
from .errors import LabError, log_progress
from .fabric import Fabric
from .identity import Identity, find_checkout_root
from .nodes import Machines
from .power import Timestamp
from .rtnetlink import BR_STATE_DISABLED, LinkSocket
from .state import LabState, NodeState
from .topology import NodePlan

NETWORK_FAULTS = "network"


class Lab:
    """A lab that is up."""

    def __init__(self, identity: Identity, lab_state: LabState) -> None:
        self.identity = identity
        self.state = lab_state
        self.engine = Engine(lab_state.engine)
        self.fabric = Fabric(identity.netns)

    @classmethod
    def open(cls, name: str, root: Path | None = None) -> Lab:
        """Return the lab `name` of this checkout. Raises LabError when it is not up."""
        identity = Identity(root or find_checkout_root(), name)
        lab_state = state.load(identity)
        if lab_state is None:
            raise LabError(f"lab {name} is not up; run: molecule/lab/lab up molecule/{name}/lab.yml")
        return cls(identity, lab_state)

    @property
    def machines(self) -> Machines:
        """The machines, with the current state."""
        return Machines(self.identity, self.engine, self.fabric, self.state)

    @contextlib.contextmanager
    def _edit_state(self) -> Iterator[LabState]:
        """Lock and reload the state, and yield it. Save it afterwards, also after an error."""
        with state.lock_lab(self.identity):
            lab_state = state.load(self.identity)
            if lab_state is None:
                raise LabError(f"lab {self.identity.lab} has been taken down meanwhile")
            self.state = lab_state
            try:
                yield lab_state
            finally:
                state.save(self.identity, lab_state)

    def _get_node(self, name: str) -> tuple[NodePlan, NodeState]:
        return self.state.plan.node(name), self.state.nodes[name]

    def _set_deadline(self, fault_key: str, heal_after: float | None) -> None:
        self.state.deadlines.pop(fault_key, None)
        if heal_after is not None:
            self.state.deadlines[fault_key] = time.monotonic() + heal_after

    @staticmethod
    def _build_report(action: str, t0: Timestamp, **details: Any) -> dict[str, Any]:
        return {"action": action, **details, "t0": asdict(t0), "done": asdict(Timestamp.now())}

    # power -----------------------------------------------------------------------------------------------------

    def power_state(self, name: str) -> str:
        """Return `on`, `off` or `paused`."""
        node, node_state = self._get_node(name)
        return node_state.power if node_state.power == "off" or self.machines.is_running(node) else "off"

    def power_off(self, name: str, *, heal_after: float | None = None) -> dict[str, Any]:
        """Cut a machine's network at t0, then kill its processes. Do nothing if it is already off.

        `heal_after`: power it on again by itself after so many seconds.
        """
        with self._edit_state() as lab_state:
            node, node_state = self._get_node(name)
            power_before = self.power_state(name)
            if power_before == "off":
                node_state.power = "off"
                t0 = Timestamp.now()
            else:
                t0 = power.power_off(self.identity.netns, node, node_state)
            lab_state.deadlines.pop(f"pause:{name}", None)
            self._set_deadline(f"power:{name}", heal_after)
            return self._build_report("power_off", t0, node=name, was=power_before)

    def power_on(self, name: str, *, wait: bool = True) -> dict[str, Any]:
        """Switch a machine on: same disk and addresses, new boot id. With `wait`, return when systemd is ready."""
        with self._edit_state() as lab_state:
            node, _node_state = self._get_node(name)
            power_before = self.power_state(name)
            if power_before == "off":
                self.machines.boot(node)
            lab_state.deadlines.pop(f"power:{name}", None)
            t0 = Timestamp.now()
        systemd_state = self.machines.wait_ready(node) if wait and power_before != "paused" else None
        return self._build_report("power_on", t0, node=name, was=power_before, systemd=systemd_state)

    def pause(self, name: str, *, kernel_alive: bool = False, heal_after: float | None = None) -> dict[str, Any]:
        """Freeze a machine, as a suspended virtual machine (or its processes only: `kernel_alive`)."""
        with self._edit_state():
            node, node_state = self._get_node(name)
            power_before = self.power_state(name)
            if power_before == "off":
                raise LabError(f"{name} is off and cannot be paused")
            t0 = Timestamp.now()
            if power_before == "on":
                t0 = power.pause(self.identity.netns, node, node_state, kernel_alive=kernel_alive)
            self._set_deadline(f"pause:{name}", heal_after)
            return self._build_report("pause", t0, node=name, was=power_before, kernel_alive=kernel_alive)

    def resume(self, name: str) -> dict[str, Any]:
        """Unfreeze a paused machine."""
        with self._edit_state() as lab_state:
            node, node_state = self._get_node(name)
            power_before = self.power_state(name)
            t0 = Timestamp.now()
            if power_before == "paused":
                t0 = power.resume(self.identity.netns, node, node_state, lab_state.faults.list_unplugged(name))
            lab_state.deadlines.pop(f"pause:{name}", None)
            return self._build_report("resume", t0, node=name, was=power_before)

    def handle_exit(self, name: str) -> None:
        """Act on a machine whose init ended by itself: power it on if it asked for a reboot, else leave it off.

        reboot(2) in a pid namespace kills its init with SIGHUP for a restart and SIGINT for halt or power-off.
        """
        with self._edit_state() as lab_state:
            node, node_state = self._get_node(name)
            if node_state.power == "off" or process.is_alive(node_state.pid, node_state.started):
                return
            code = self._wait_for_exit_code(self.identity.container(name))
            node_state.power = "off"
            if code != 128 + signal.SIGHUP:
                log_progress(f"{name} has powered itself off (exit {code})")
                return
            log_progress(f"{name} reboots")
            self.machines.boot(node)
            lab_state.deadlines.pop(f"pause:{name}", None)

    def _wait_for_exit_code(self, container: str) -> int | None:
        deadline = time.monotonic() + 15
        while time.monotonic() < deadline:
            container_state = self.engine.read_state(container)
            if container_state["status"] in ("exited", "dead"):
                return int(container_state["exit_code"])
            time.sleep(0.05)
        return None

    # network ---------------------------------------------------------------------------------------------------

    def unplug(self, name: str, network: str, *, heal_after: float | None = None) -> dict[str, Any]:
        """Pull a cable: the node loses its carrier."""
        with self._edit_state() as lab_state:
            port = lab_state.plan.node(name).cable(network).port
            with LinkSocket(self.identity.netns) as links:
                if links.has_port(port):
                    links.set_port_state([port], BR_STATE_DISABLED)
                    t0 = Timestamp.now()
                    links.set_links([port], up=False)
                else:
                    t0 = Timestamp.now()
            lab_state.faults = replace(lab_state.faults, unplugged=lab_state.faults.unplugged | {(name, network)})
            self._set_deadline(f"cable:{name}:{network}", heal_after)
            return self._build_report("unplug", t0, node=name, network=network)

    def replug(self, name: str, network: str) -> dict[str, Any]:
        """Put a cable back."""
        with self._edit_state() as lab_state:
            port = lab_state.plan.node(name).cable(network).port
            self._replug_ports(lab_state, {(name, network)})
            t0 = Timestamp.now()
            lab_state.deadlines.pop(f"cable:{name}:{network}", None)
            return self._build_report("replug", t0, node=name, network=network, port=port)

    def _replug_ports(self, lab_state: LabState, cables: set[tuple[str, str]]) -> None:
        with LinkSocket(self.identity.netns) as links:
            ports = []
            for name, network in cables:
                port = lab_state.plan.node(name).cable(network).port
                # The cable of a machine that is off stays dead until the machine is on.
                if links.has_port(port) and self.power_state(name) != "off":
                    ports.append(port)
            links.set_links(ports, up=True)
            links.wait_forwarding(ports)
            paused = [
                lab_state.plan.node(name).cable(network).port
                for name, network in cables
                if lab_state.nodes[name].power == "paused"
            ]
            links.set_port_state([port for port in paused if port in ports], BR_STATE_DISABLED)
        lab_state.faults = replace(lab_state.faults, unplugged=lab_state.faults.unplugged - cables)

    def partition(
        self,
        first: Sequence[str],
        second: Sequence[str],
        *,
        networks: Sequence[str] = (),
        one_way: bool = False,
        heal_after: float | None = None,
    ) -> dict[str, Any]:
        """Cut two sides (nodes, or `router`) from each other; `one_way`: only what the first sends to the second."""
        with self._edit_state() as lab_state:
            cuts = faults.make_cuts(lab_state.plan, first, second, networks, one_way=one_way)
            self._apply_faults(lab_state, replace(lab_state.faults, cuts=faults.add_cuts(lab_state.faults.cuts, cuts)))
            t0 = Timestamp.now()
            self._set_deadline(NETWORK_FAULTS, heal_after)
            return self._build_report(
                "partition", t0, first=list(first), second=list(second), cuts=[asdict(c) for c in cuts]
            )

    def _apply_faults(self, lab_state: LabState, new_faults: faults.Faults) -> None:
        """Load the nftables rules of these faults. Update the state only if that succeeds."""
        faults.apply_rules(self.identity.netns, lab_state.plan, new_faults)
        lab_state.faults = new_faults

    def loss(self, name: str, network: str, percent: int, *, heal_after: float | None = None) -> dict[str, Any]:
        """Drop this percentage of a node's frames at random, in both directions. 0 ends the loss."""
        if not 0 <= percent <= 100:
            raise LabError(f"loss is a whole percentage from 0 to 100, not {percent}")
        with self._edit_state() as lab_state:
            lab_state.plan.node(name).cable(network)
            losses = {key: value for key, value in lab_state.faults.loss.items() if key != (name, network)}
            if percent:
                losses[(name, network)] = percent
            self._apply_faults(lab_state, replace(lab_state.faults, loss=losses))
            t0 = Timestamp.now()
            self._set_deadline(NETWORK_FAULTS, heal_after)
            return self._build_report("loss", t0, node=name, network=network, percent=percent)

    def heal(self) -> dict[str, Any]:
        """End every network fault: cuts, loss and unplugged cables (not power, not pauses)."""
        with self._edit_state() as lab_state:
            before = lab_state.faults
            self._apply_faults(lab_state, replace(before, cuts=(), loss={}))
            self._replug_ports(lab_state, set(before.unplugged))
            t0 = Timestamp.now()
            for fault_key in [
                fault_key
                for fault_key in lab_state.deadlines
                if fault_key == NETWORK_FAULTS or fault_key.startswith("cable:")
            ]:
                lab_state.deadlines.pop(fault_key)
            return self._build_report("heal", t0, healed=before.to_dict())

    def end_fault(self, fault_key: str) -> None:
        """End the fault behind an overdue deadline (see `LabState.deadlines`)."""
        kind, _colon, rest = fault_key.partition(":")
        if kind == "power":
            self.power_on(rest, wait=False)
        elif kind == "pause":
            self.resume(rest)
        elif kind == "cable":
            name, _colon, network = rest.partition(":")
            self.replug(name, network)
        else:
            with self._edit_state() as lab_state:
                self._apply_faults(lab_state, replace(lab_state.faults, cuts=(), loss={}))
                lab_state.deadlines.pop(fault_key, None)

    # use -------------------------------------------------------------------------------------------------------

    def execute(self, name: str, *command: str, timeout: float = 60.0) -> tuple[int, str]:
        """Run a command on a node; return its exit code and standard output."""
        node, _node_state = self._get_node(name)
        return self.engine.execute(self.identity.container(node.name), *command, timeout=timeout)

    def container(self, name: str) -> str:
        """Return a node's container name, for example for testinfra's Podman backend."""
        return self.identity.container(self.state.plan.node(name).name)

    def status(self) -> dict[str, Any]:
        """Return the current state of nodes, networks and faults as plain data."""
        links = self.fabric.read_links() if self.fabric.exists() else {}
        nodes = {}
        for node in self.state.plan.nodes:
            nodes[node.name] = {
                "power": self.power_state(node.name),
                "container": self.identity.container(node.name),
                "groups": list(node.groups),
                "boots": self.state.nodes[node.name].boots,
                "addresses": {cable.network: cable.ipv4 for cable in node.cables},
                "addresses6": {cable.network: cable.ipv6 for cable in node.cables},
                "cables": {cable.network: "up" if links.get(cable.port) else "down" for cable in node.cables},
            }
        return {
            "lab": self.identity.lab,
            "release": self.state.plan.release,
            "image": self.state.image,
            "namespace": self.identity.netns,
            "fabric": self.fabric.exists(),
            "agent": agent_process.is_running(self.identity),
            "faults": self.state.faults.to_dict(),
            "networks": {network.name: asdict(network) for network in self.state.plan.networks},
            "nodes": nodes,
        }
