# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated cluster in which the daemon's own host side does the work: orders, groups, addresses, announcements.

Only the kernel, the sockets and the service scripts are made of data. The machines are busy: each order takes a turn of
the loop, and each turn up to two milliseconds, so whatever happens finds others that wait.
"""

from __future__ import annotations

import sys
from collections import deque
from pathlib import Path
from typing import TYPE_CHECKING, Any

from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.host.loop import Timer
from module_utils.daemon.host.net.addresses import Addresses
from module_utils.daemon.host.net.announce import Announcer
from module_utils.daemon.host.net.placement import Placement
from module_utils.daemon.host.net.rtnl import Device
from module_utils.daemon.host.process.worker import Outcome, Task
from module_utils.daemon.host.resources.agents import AgentPaths
from module_utils.daemon.host.resources.groups import Groups
from module_utils.daemon.host.resources.health_checks import HealthChecks
from module_utils.daemon.host.resources.services import Services
from module_utils.daemon.host.resources.work_queue import SLICE_NS, WorkQueue
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import (
    AbandonGroup,
    AllowStart,
    Announce,
    ExcludeAddresses,
    MarkHung,
    ReleaseGroup,
    StopAnnouncing,
    StopService,
    StopServices,
    TakeGroup,
)
from module_utils.daemon.protocol.events import GroupReport, Stage
from module_utils.daemon.protocol.persistent_state import PersistentState

from simulator.world import World

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "unit" / "daemon" / "host" / "net"))

from kernel import Kernel

if TYPE_CHECKING:
    from collections.abc import Callable

    from module_utils.daemon.config.model import Configuration, Service
    from module_utils.daemon.protocol.effects import Effect
    from module_utils.daemon.protocol.events import Event

    from simulator.machine import Machine

DEVICES = {"eth0": Device(2, "eth0", bytes(6), 1, True), "eth1": Device(3, "eth1", bytes(6), 1, True)}
ORDERS = (TakeGroup, StopServices, ReleaseGroup, AbandonGroup, Announce, StopAnnouncing)


class NoSocket:
    def send(self, _frame: bytes) -> None:
        pass

    def close(self) -> None:
        pass


class Host:
    """The host side of one run of a daemon; also its loop, and what runs its scripts."""

    def __init__(self, world: HostedWorld, machine: Machine, kernel: Kernel, running: set[str]) -> None:
        self.world = world
        self.machine = machine
        self.running = running
        self.run_number = machine.run
        self._looks = (0, 0)
        loop: Any = self
        netlink: Any = kernel
        self.addresses = Addresses(netlink, self._lost, lambda _address: None)
        self.announcer = Announcer(loop, lambda *_: None, lambda _device: NoSocket())  # type: ignore[arg-type, return-value]
        self.services = Services(loop, loop, report=self._report, save=self._save, log=lambda *_: None)
        self.groups = Groups(
            loop, loop, self.addresses, self.announcer, self.services, report=self._report, log=lambda *_: None
        )
        self.checks = HealthChecks(loop, loop, self.services, self._report)
        self.orders = WorkQueue(loop, self.groups, self.announcer)

    def _report(self, report: Event) -> None:
        if isinstance(report, GroupReport):
            self.checks.on_group_report(report)
        self.world.deliver(self.machine, report)

    def _save(self, services: tuple[Service, ...]) -> None:
        self.world.saved[self.machine.name] = services

    def _lost(self, key: str, text: str, interface: str) -> None:
        self._report(GroupReport(key, Stage.ADDRESS_LOST, text, interface))

    def configure(self, configuration: Configuration) -> None:
        places = {
            group.key: tuple(Placement(address.ip, 24, address.device or "eth0", None) for address in group.addresses())
            for group in configuration.groups
        }
        self.addresses.prepare(places, DEVICES)
        self.announcer.prepare({key: [(p.ip, p.device) for p in found] for key, found in places.items()}, DEVICES)
        machine: Any = AnyMachine()
        services = [service for group in configuration.groups for service in group.services()]
        self.services.configure(services, AgentPaths(machine), configuration.settings)
        self.groups.configure(configuration.groups, self.orders.list_queued_groups())
        self.checks.configure(configuration, systemd=False)

    # --- its loop, and what runs its scripts --------------------------------------------------------------

    @property
    def iterations(self) -> int:
        return self.world.events

    def now(self) -> int:
        """Passes while a turn lasts, by one order's share of it with each look."""
        self._looks = (self.iterations, self._looks[1] + 1 if self._looks[0] == self.iterations else 0)
        return self.world.now + self._looks[1] * SLICE_NS

    def call_at(self, due_ns: int, call: Callable[[], None]) -> Timer:
        timer = Timer(due_ns, call)

        def fire() -> None:
            if timer.callback is None or self.machine.run != self.run_number:
                return
            if self.machine.frozen_since is None:
                timer.callback()
            else:
                self.world.call_at(self.world.now + 100 * MS, fire)

        self.world.call_at(max(due_ns, self.world.now + self.world.rng.randrange(2 * MS)), fire)
        return timer

    def run(self, task: Task, done: Callable[[Outcome], None]) -> int:
        service = task.argv[0]
        action = task.argv[-1]
        answer = Outcome(0, "running" if service in self.running else "stopped")
        {"start": self.running.add, "stop": self.running.discard}.get(action, lambda _service: None)(service)
        self.call_at(self.world.now + self.world.rng.choice([1, 30, 400]) * MS, lambda: done(answer))
        return 0


class AnyMachine:
    def is_masked(self, _unit: str) -> bool:
        return False

    def is_executable(self, _path: str) -> bool:
        return True

    def has_unit(self, _unit: str) -> bool:
        return False


class HostedWorld(World):
    """``kernels``: what each machine really has. ``saved``: the services that its daemon has noted as its own."""

    host_type = Host

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.kernels = {name: Kernel() for name in self.machines}
        self.running: dict[str, set[str]] = {name: set() for name in self.machines}
        self.hosts: dict[str, Host] = {}
        self.saved: dict[str, tuple[Service, ...]] = {}
        self._queues: dict[str, deque[Event]] = {}
        self._ticked = (0, 0)

    def boot(self, name: str) -> None:
        machine = self.machines[name]
        if machine.node is not None:
            return
        machine.run += 1  # as the base class does next
        self.hosts[name] = host = self.host_type(self, machine, self.kernels[name], self.running[name])
        machine.run -= 1
        host.configure(machine.configuration)
        super().boot(name)
        host.services.start_monitoring()

    def _create_node(self, machine: Machine, found: frozenset[str]) -> CoreNode:
        services = self.hosts[machine.name].services.list_states()
        memory = self.load_memory(machine.name)
        return CoreNode(
            machine.name, machine.configuration, leftover_keys=found, memory=memory, services=services, now=self.now
        )

    def load_memory(self, _name: str) -> PersistentState:
        return PersistentState()

    def _find_leftovers(self, machine: Machine) -> frozenset[str]:
        return self.hosts[machine.name].groups.adopt_leftovers(
            machine.configuration.groups, self.saved.get(machine.name, ())
        )

    def power_off(self, name: str) -> None:
        super().power_off(name)
        self.kernels[name].there.clear()
        self.running[name].clear()
        self.saved.pop(name, None)

    def reload(self, name: str, configuration: Configuration) -> None:
        if self.machines[name].is_running():
            self.hosts[name].configure(configuration)
        super().reload(name, configuration)
        if self.machines[name].is_running():
            self.hosts[name].addresses.audit()
            self.hosts[name].services.publish()
            self.hosts[name].checks.publish()

    def holding(self, ip: str) -> list[str]:
        """The machines that have an address."""
        return [name for name, kernel in self.kernels.items() if ip in kernel.ips()]

    def deliver(self, machine: Machine, event: Any) -> None:
        """One event after the other, as the daemon does it."""
        waiting = self._queues.get(machine.name)
        if waiting is not None:
            waiting.append(event)
            return
        queue = self._queues[machine.name] = deque([event])
        try:
            while queue:
                super().deliver(machine, queue.popleft())
        finally:
            del self._queues[machine.name]

    def _tick(self, machine: Machine, ticket: int) -> None:
        self._ticked = (self.now, self._ticked[1] + 1 if self._ticked[0] == self.now else 0)
        assert self._ticked[1] < 1000, f"{machine.name} has a deadline that stays due: it would use a whole processor"
        super()._tick(machine, ticket)

    def _execute_effect(self, machine: Machine, effect: Effect) -> None:
        if isinstance(effect, ORDERS):
            self.hosts[machine.name].orders.add(effect)
        elif isinstance(effect, AllowStart):
            self.hosts[machine.name].services.allow_start(effect.service)
        elif isinstance(effect, MarkHung):
            self.hosts[machine.name].groups.mark_hung(effect.key)
        elif isinstance(effect, StopService):
            self.hosts[machine.name].groups.stop_unwanted(effect.service)
        elif isinstance(effect, ExcludeAddresses):
            self.hosts[machine.name].addresses.exclude_addresses(effect.addresses)
        else:
            super()._execute_effect(machine, effect)
