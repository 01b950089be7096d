# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated cluster with a service: the daemon's own core and host side, scripts that misbehave, and real wirings.

A service runs from the beginning of its start to the end of its stop. A script outlives a daemon that crashes.
"""

from __future__ import annotations

import enum
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from hosted import Host, HostedWorld
from module_utils.daemon.config.model import Address, Bcast, Configuration, Group, HealthCheck, Service
from module_utils.daemon.host.process.worker import Outcome, Task
from module_utils.daemon.protocol.clock import MS, SECOND
from module_utils.daemon.protocol.effects import ProbeMachines, ResetMachine
from module_utils.daemon.protocol.events import AddressReport, CarrierChanged, HeartbeatsDropped, MachineAnswered
from module_utils.daemon.protocol.persistent_state import PersistentState

from simulator.samples import build_sample

if TYPE_CHECKING:
    from collections.abc import Callable

    from module_utils.daemon.host.process.connections import Request
    from module_utils.daemon.protocol.effects import Effect

    from simulator.machine import Machine
    from simulator.transport import Packet

APP = Service("app", text="app")
FIRST = "10.0.0.9"
SECOND_VIP = "10.0.0.8"
EXTRA = "10.0.0.7"
ON_CABLE = "10.1.0.9"
INTERVAL_MS = DEADTIME_MS = 2000


class Wiring(enum.Enum):
    """Clients are always on eth0."""

    ONE_NETWORK = "one-network"
    TWO_NETWORKS = "two-networks"
    DIRECT_CABLE = "direct-cable"  # eth1 joins two nodes without a switch, and has an address of the group


class Script(enum.Enum):
    """How the script of the service behaves on one machine."""

    WORKS = "works"
    SLOW = "slow"
    START_FAILS = "start-fails"
    STOP_FAILS = "stop-fails"
    STOP_LIES = "stop-lies"  # exit code 0, and the service runs on
    STOP_HANGS = "stop-hangs"
    STATUS_SLOW = "status-slow"
    STATUS_HANGS = "status-hangs"
    CRASHES = "crashes"  # the service dies a few seconds after each start


def build_configuration(
    nodes: int, wiring: Wiring, layout: int = 0, checks: dict[str, Any] | None = None, **settings: Any
) -> Configuration:
    """``layout``: 0 is the usual file, 1 has another address in front, 2 has the service in the second group.

    ``checks``: the options of two health checks. One asks the service, and one the node of the other group.
    """
    first = [Address(FIRST, 24, "eth0", text=FIRST)]
    if layout == 1:
        first.insert(0, Address(EXTRA, 24, "eth0", text=EXTRA))
    if wiring is Wiring.DIRECT_CABLE:
        first.append(Address(ON_CABLE, 24, "eth1", text=ON_CABLE))
    second = Address(SECOND_VIP, 24, "eth0", text=SECOND_VIP)
    groups = (
        Group(first[0].ip, "n1", (*first,) if layout == 2 else (*first, APP)),
        Group(SECOND_VIP, "n2", (second, APP) if layout == 2 else (second,)),
    )
    if checks is not None:
        settings["health_checks"] = tuple(
            HealthCheck(ip, "url", ("app" if group.services() else "node",), **checks)
            for ip, group in zip((FIRST, SECOND_VIP), groups)
        )
    base = build_sample(nodes, keepalive_ms=500, deadtime_ms=DEADTIME_MS, initdead_ms=4000, groups=groups)
    media = tuple(Bcast(device, 694) for device in list_devices(wiring))
    settings = {"monitor_interval_ms": INTERVAL_MS, "service_restarts": 2, "media": media, **settings}
    return replace(base, settings=replace(base.settings, **settings))


def list_devices(wiring: Wiring) -> tuple[str, ...]:
    return ("eth0",) if wiring is Wiring.ONE_NETWORK else ("eth0", "eth1")


class ScriptHost(Host):
    """Runs the script. Calls wait for each other, as the lock file makes them; those of the monitor do not."""

    world: ServiceWorld

    def connect(self, request: Request, done: Callable[[str], None]) -> None:
        world = self.world
        name = self.machine.name
        passes = name in world.runners.keys() - world.hung if request.target == ("app",) else name not in world.sick
        duration = MS if passes else int(request.timeout_s * SECOND)
        self.call_at(world.now + duration, lambda: done("" if passes else "no answer"))

    def run(self, task: Task, done: Callable[[Outcome], None]) -> int:
        world = self.world
        name = self.machine.name
        action = task.argv[-1]
        script = world.scripts[name]
        boots = world.boots[name]
        hangs = script is {"stop": Script.STOP_HANGS, "status": Script.STATUS_HANGS}.get(action)
        slow = script is Script.SLOW and action != "status"
        duration = int(task.timeout_s * SECOND) if hangs else world.rng.choice([3000, 9000] if slow else [5, 200]) * MS
        duration += 7 * SECOND * (script is Script.STATUS_SLOW and action == "status")
        is_monitor = not self.services._records["app"].busy
        begin = world.now if is_monitor else max(world.now, world.lock_until[name])
        if not is_monitor:
            world.lock_until[name] = begin + duration
        if hangs and action == "stop":
            world.stop_hangs_until[name] = begin + duration

        def start() -> None:
            if world.boots[name] == boots and script is not Script.START_FAILS:
                world.start_service(name, by_daemon=True)

        def end() -> None:
            if world.boots[name] != boots:
                return
            if action == "stop" and script not in (Script.STOP_FAILS, Script.STOP_LIES, Script.STOP_HANGS):
                world.stop_service(name)
            fails = script is {"start": Script.START_FAILS, "stop": Script.STOP_FAILS}.get(action)
            runs = name in world.runners
            if action == "start" and not fails:
                world.start_ended = world.now
            outcome = Outcome(None, timed_out=True) if hangs else Outcome(int(fails), "running" if runs else "stopped")
            self.call_at(world.now, lambda: done(outcome))

        if action == "start":
            world.call_at(begin, start)
        world.call_at(begin + duration, end)
        return 0


class ServiceWorld(HostedWorld):
    """``runners``: node -> since when the service runs there. ``starts``: (node, when) of each start by a daemon."""

    host_type = ScriptHost

    def __init__(self, *arguments: Any, wiring: Wiring, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.wiring = wiring
        self.scripts = dict.fromkeys(self.machines, Script.WORKS)
        self.boots = dict.fromkeys(self.machines, 0)
        self.lock_until = dict.fromkeys(self.machines, 0)
        self.stop_hangs_until = dict.fromkeys(self.machines, 0)  # a repair does not end a call that hangs already
        self.runners: dict[str, int] = {}
        self.start_ended = 0  # when a start script has last reported success
        self.hung: set[str] = set()  # the service runs there, and does not answer
        self.sick: set[str] = set()  # the check of the group without a service fails there
        self.strays: set[str] = set()
        self.cuts: set[frozenset[str]] = set()  # two nodes that get nothing from each other
        self.memories: dict[str, tuple[PersistentState, int]] = {}  # and when it was saved
        self.starts: list[tuple[str, int]] = []
        self.unplugged: set[tuple[str, str]] = set()  # (node, interface)
        self.blocked: set[tuple[str, str]] = set()  # the carrier stays, and the switch forwards nothing
        self.firewalls: set[str] = set()  # they drop all input but ARP
        self.paused: set[str] = set()  # the whole machine stands still

    # --- the service --------------------------------------------------------------------------------------

    def start_service(self, name: str, *, by_daemon: bool) -> None:
        if name in self.runners or not self.machines[name].powered:
            return
        self.log(name, "app runs")
        self.runners[name] = since = self.now
        if by_daemon:
            self.starts.append((name, since))
        else:
            self.strays.add(name)
        if self.scripts[name] is Script.CRASHES:
            self.call_at(
                since + 3 * SECOND, lambda: self.stop_service(name) if self.runners.get(name) == since else None
            )

    def stop_service(self, name: str) -> None:
        self.strays.discard(name)
        self.hung.discard(name)
        if self.runners.pop(name, None) is not None:
            self.log(name, "app has ended")

    def power_off(self, name: str) -> None:
        super().power_off(name)
        self.stop_service(name)
        self.boots[name] += 1
        self.lock_until[name] = self.stop_hangs_until[name] = 0
        self.paused.discard(name)
        self.tell_carriers()

    # --- the network --------------------------------------------------------------------------------------

    def has_carrier(self, name: str, device: str) -> bool:
        ends = self.machines if device == "eth1" and self.wiring is Wiring.DIRECT_CABLE else (name,)
        return all(self.machines[end].powered and (end, device) not in self.unplugged for end in ends)

    def is_linked(self, name: str, device: str) -> bool:
        return self.has_carrier(name, device) and (name, device) not in self.blocked

    def list_paths(self, left: str, right: str) -> list[str]:
        """The interfaces on which frames get from one machine to the other."""
        devices = () if frozenset((left, right)) in self.cuts else list_devices(self.wiring)
        return [item for item in devices if self.is_linked(left, item) and self.is_linked(right, item)]

    def is_reachable(self, name: str) -> bool:
        """Do clients get an answer from this machine?"""
        return self.is_linked(name, "eth0") and name not in self.firewalls and name not in self.paused

    def tell_carriers(self) -> None:
        for machine in self.machines.values():
            self._report_network_state(machine)

    def boot(self, name: str) -> None:
        super().boot(name)
        self.deliver(self.machines[name], AddressReport(macs=frozenset({name})))
        self.tell_carriers()

    def power_on(self, name: str) -> None:
        """The machine boots, and its daemon does not start yet."""
        self.machines[name].powered = True
        self.tell_carriers()

    def load_memory(self, name: str) -> PersistentState:
        macs = {other: frozenset({other}) for other in self.machines if other != name}
        memory, saved_at = self.memories.get(name, (PersistentState(), 0))
        is_recent = self.now - saved_at < self.machines[name].configuration.settings.initdead_ms * MS
        return replace(memory, macs=macs, doubted=memory.doubted if is_recent else memory.stopped)

    def _report_network_state(self, machine: Machine) -> None:
        for device in list_devices(self.wiring):
            self.deliver(machine, CarrierChanged(device, self.has_carrier(machine.name, device)))

    def _transmit(self, machine: Machine, packets: tuple[Packet, ...]) -> None:
        if machine.node is not None:
            self.memories[machine.name] = machine.node.get_persistent_state(), self.now
        for other in self.machines.values():
            if other is not machine and other.name not in self.firewalls:
                for device in self.list_paths(machine.name, other.name):
                    for packet in packets:
                        self._send(other, packet, device)

    def _send(self, receiver: Machine, packet: Packet, device: str) -> None:
        sent = self.now

        def arrive() -> None:
            if receiver.frozen_since is not None:
                receiver.backlog.append((packet, device, sent))
            else:
                self._receive(receiver, packet, device, sent)

        self.call_at(sent + self.rng.randint(100_000, 400_000), arrive)

    def _execute_effect(self, machine: Machine, effect: Effect) -> None:
        if isinstance(effect, ProbeMachines):
            self.call_at(self.now + MS, lambda: self._answer_probe(machine, effect.peers))
        elif isinstance(effect, ResetMachine):
            self.call_at(self.now + SECOND, lambda: self.power_off(machine.name))
        else:
            super()._execute_effect(machine, effect)

    def _answer_probe(self, machine: Machine, peers: tuple[str, ...]) -> None:
        for peer in peers:
            paths = self.list_paths(machine.name, peer)
            if not paths or peer in self.paused:
                continue
            for device in paths:
                for ip in (f"own address of {peer}", *(self.kernels[peer].ips() if device == "eth0" else ())):
                    self.deliver(machine, MachineAnswered(peer, ip, device))
            if machine.name in self.firewalls and self.machines[peer].is_running():
                self.deliver(machine, HeartbeatsDropped(peer))
