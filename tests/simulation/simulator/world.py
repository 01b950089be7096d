# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated cluster: the real core with a virtual clock, network and machines.

All future actions are in one heap, ordered by time and then by insertion. So a seed always gives the same run.
"""

from __future__ import annotations

import heapq
import random
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Callable

from module_utils.daemon.config.model import Configuration
from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.core.reload import Reloaded
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import (
    Announce,
    Answer,
    Effect,
    Effects,
    Exit,
    Fence,
    Level,
    Log,
    PeerStatusChanged,
    ReleaseGroup,
    Send,
    StopServices,
    TakeGroup,
)
from module_utils.daemon.protocol.events import (
    AddressReport,
    CarrierChanged,
    Command,
    Event,
    FenceResult,
    GroupReport,
    MessageReceived,
    PingAnswered,
    ProcessResumed,
    Tick,
    Verb,
)
from module_utils.daemon.protocol.reasons import format_reason

from .config_variants import GroupKeys
from .machine import BOOT_NS, Machine, PowerSwitch, Step, Timing
from .transport import LINK, VIP_DEVICE, Network, Packet, PlainTransport, WireTransport

_QUIET = (Level.DEBUG, Level.INFO)


@dataclass(frozen=True)
class TimelineEntry:
    """One line of the timeline."""

    at_ns: int
    machine: str
    text: str


@dataclass
class CommandRecord:
    """A command and its answers; ``orphaned`` when its daemon died before it could answer."""

    machine: str
    command: Command
    run: int
    answers: list[Answer] = field(default_factory=list)
    orphaned: bool = False


class Watcher:
    """Hooks for an observer of the simulation, such as the oracle."""

    def on_step(self, world: World) -> None:
        """Observe the world after each action."""

    def on_status(self, world: World, receiver: str, sender: str, sent_ns: int) -> None:
        """Observe the arrival of a status that was sent at ``sent_ns``."""

    def on_announcement(self, world: World, machine: Machine, key: str) -> None:
        """Observe that a machine announces a group's addresses."""

    def on_interruption(self, world: World, machine: str) -> None:
        """Observe that a daemon has died, frozen, resumed or started."""


class World:
    """A simulated cluster. ``wire``: use real datagrams. All machines start with ``configuration``."""

    def __init__(
        self,
        configuration: Configuration,
        rng: random.Random,
        *,
        wire: bool = False,
        timing: Timing | None = None,
        watcher: Watcher | None = None,
    ) -> None:
        self.configuration = configuration
        self.rng = rng
        self.now = 0
        self.network = Network(rng)
        self.machines = {
            name: Machine(name, configuration, rng, timing or Timing(), names=GroupKeys(configuration.groups))
            for name in configuration.settings.nodes
        }
        self.switch = PowerSwitch()
        self.lines: list[TimelineEntry] = []
        self.asked: list[CommandRecord] = []
        self.events = 0
        self._wire = wire
        self._watcher = watcher or Watcher()
        self._heap: list[tuple[int, int, Callable[[], None]]] = []
        self._count = 0
        self._ticks: dict[str, int] = {}

    # --- time ---------------------------------------------------------------------------------------------

    def call_at(self, time_ns: int, action: Callable[[], None]) -> None:
        """Schedule an action. A time in the past means now."""
        self._count += 1
        heapq.heappush(self._heap, (max(time_ns, self.now), self._count, action))

    def run_until(self, time_ns: int) -> None:
        """Run all actions up to and including this time."""
        while self._heap and self._heap[0][0] <= time_ns:
            self.now, _number, action = heapq.heappop(self._heap)
            self.events += 1
            action()
            self._watcher.on_step(self)
        self.now = time_ns

    def log(self, machine: str, text: str) -> None:
        """Add a line to the timeline."""
        self.lines.append(TimelineEntry(self.now, machine, text))

    # --- machines and daemons -----------------------------------------------------------------------------

    def boot(self, name: str) -> None:
        """Power the machine on and start its daemon, unless it is running."""
        machine = self.machines[name]
        if machine.node is not None:
            return
        machine.powered = True
        machine.run += 1
        machine.mute = False
        machine.generation += 1
        transport_type: type[WireTransport] | type[PlainTransport] = WireTransport if self._wire else PlainTransport
        machine.transport = transport_type(name, machine.generation, machine.configuration, self.rng)
        leftover_keys = self._find_leftovers(machine)
        machine.node = self._create_node(machine, leftover_keys)
        self.log(name, "the daemon starts" + (" and finds leftover addresses" if leftover_keys else ""))
        self._watcher.on_interruption(self, name)
        self._execute_effects(machine, machine.node.start(self.now))
        self._report_network_state(machine)
        for ping in machine.configuration.settings.pings:
            self._simulate_ping(machine, machine.run, ping.name)

    def kill(self, name: str) -> None:
        """Kill -9: addresses and services stay as they are, scripts die."""
        machine = self.machines[name]
        for record in self.asked:
            if record.machine == name and record.run == machine.run and not record.answers:
                record.orphaned = True
        machine.node = machine.transport = machine.frozen_since = None
        if machine.pending_configuration is not None:
            machine.configure(machine.pending_configuration)
            machine.pending_configuration = None
        machine.backlog.clear()
        machine.reports.clear()
        machine.run += 1
        self._watcher.on_interruption(self, name)

    def power_off(self, name: str) -> None:
        """Cut the power: the daemon, the addresses and the services are gone at once."""
        self.kill(name)
        machine = self.machines[name]
        machine.powered = False
        machine.addresses.clear()
        machine.services.clear()

    def freeze(self, name: str) -> None:
        """Pause the daemon, like SIGSTOP or a paused virtual machine. Incoming packets are queued."""
        machine = self.machines[name]
        if machine.is_running():
            machine.frozen_since = self.now
            self._watcher.on_interruption(self, name)

    def thaw(self, name: str) -> None:
        """Resume a frozen daemon. It learns of the pause first, and then gets the queued input."""
        machine = self.machines[name]
        if machine.node is None or machine.frozen_since is None:
            return
        gap = self.now - machine.frozen_since
        machine.frozen_since = None
        self.log(name, f"runs again after {gap // MS} ms")
        self._watcher.on_interruption(self, name)
        self.deliver(machine, ProcessResumed(gap // MS))
        backlog = machine.backlog
        machine.backlog = []
        reports = machine.reports
        machine.reports = []
        for packet, link, sent in backlog:
            self._receive(machine, packet, link, sent)
        for report in reports:
            self.deliver(machine, report)
        self._report_network_state(machine)
        if machine.pending_configuration is not None:
            configuration = machine.pending_configuration
            machine.pending_configuration = None
            self.reload(name, configuration)

    def send_command(self, name: str, command: Command) -> None:
        """Send an operator's command to a daemon. Do nothing if the daemon is not running."""
        machine = self.machines[name]
        if machine.is_running():
            numbered = Command(command.verb, command.scope, command.key, len(self.asked) + 1)
            self.asked.append(CommandRecord(name, numbered, machine.run))
            self.deliver(machine, numbered)

    def reload(self, name: str, configuration: Configuration) -> None:
        """Change the configuration of one machine. A running daemon reloads it now."""
        machine = self.machines[name]
        if machine.frozen_since is not None:
            machine.pending_configuration = configuration
            return
        machine.configure(configuration)
        if machine.transport is not None:
            machine.transport.reconfigure(configuration)
        if machine.is_running():
            self.deliver(machine, Reloaded(configuration))

    def plug(self, name: str, up: bool) -> None:
        """Connect or disconnect all network cables of a machine."""
        (self.network.unplugged.discard if up else self.network.unplugged.add)(name)
        self._report_network_state(self.machines[name])

    def set_own_address(self, name: str, is_present: bool, hears: bool = False) -> None:
        """Add or remove a machine's own address. ``hears``: it still receives, through a VIP of the same network."""
        self.network.mute.pop(name, None)
        if not is_present:
            self.network.mute[name] = hears
        self._report_network_state(self.machines[name])

    def _create_node(self, machine: Machine, leftover_keys: frozenset[str]) -> CoreNode:
        return CoreNode(machine.name, machine.configuration, leftover_keys=leftover_keys, now=self.now)

    def _find_leftovers(self, machine: Machine) -> frozenset[str]:
        return frozenset(machine.to_local_key(key) for key in machine.addresses)

    def _report_network_state(self, machine: Machine) -> None:
        mute = machine.name in self.network.mute
        if machine.is_running() and machine.mute is not mute:
            machine.mute = mute
            self.deliver(machine, AddressReport(mute=mute))
        for device in (LINK, VIP_DEVICE):
            self.deliver(machine, CarrierChanged(device, machine.name not in self.network.unplugged))

    def is_ready(self) -> bool:
        """Return whether all daemons are running and active."""
        return all(
            machine.node is not None and machine.frozen_since is None and machine.node.is_ready()
            for machine in self.machines.values()
        )

    def holders(self, key: str) -> tuple[str, ...]:
        """Return the machines that have the group's addresses."""
        return tuple(name for name, machine in self.machines.items() if key in machine.addresses)

    # --- events in, effects out ---------------------------------------------------------------------------

    def deliver(self, machine: Machine, event: Event | Reloaded) -> None:
        """Pass one event to a running daemon and execute its effects."""
        if machine.node is not None and machine.frozen_since is None:
            self._execute_effects(machine, machine.node.handle(event, self.now))

    def _execute_effects(self, machine: Machine, effects: Effects) -> None:
        for effect in effects:
            self._execute_effect(machine, effect)
        if machine.node is not None:
            self._schedule_tick(machine)

    def _execute_effect(self, machine: Machine, effect: Effect) -> None:
        if isinstance(effect, Send) and machine.transport is not None:
            self._transmit(machine, machine.transport.send(effect.message, self.now))
        elif isinstance(effect, TakeGroup):
            self._start_operation(machine, effect.key, machine.plan_take(effect.key))
        elif isinstance(effect, StopServices):
            self._start_operation(machine, effect.key, machine.plan_service_stop(effect.key))
        elif isinstance(effect, ReleaseGroup):
            self._start_operation(machine, effect.key, machine.plan_release(effect.key))
        elif isinstance(effect, Announce):
            self._watcher.on_announcement(self, machine, machine.to_world_key(effect.key))
        elif isinstance(effect, Fence):
            self._fence(machine, effect.peer)
        elif isinstance(effect, PeerStatusChanged) and machine.transport is not None:
            machine.transport.set_peer_status(effect.peer, effect.status)
        elif isinstance(effect, Log) and effect.level not in _QUIET:
            self.log(machine.name, format_reason(effect.code, effect.facts))
        elif isinstance(effect, Answer):
            self._record_answer(machine, effect)
        elif isinstance(effect, Exit):
            self.log(machine.name, "the daemon ends")
            self.kill(machine.name)

    def _fence(self, machine: Machine, target: str) -> None:
        """Reset ``target`` after a delay. Report the result to the daemon on ``machine`` if it still runs."""
        run = machine.run
        works = self.switch.works
        machine.fencing[target] = number = machine.fencing.get(target, 0) + 1

        def finish_reset() -> None:
            if works:
                self.switch.resets.append((machine.name, target))
                self.log(target, f"is reset by {machine.name}")
                self.power_off(target)
                self.call_at(self.now + BOOT_NS, lambda: self.boot(target))
            if machine.run == run and machine.fencing[target] == number:
                self.report(machine, FenceResult(target, works, "as simulated"))

        self.call_at(self.now + self.rng.randint(200, 2000) * MS + self.switch.extra_ns, finish_reset)

    def _record_answer(self, machine: Machine, answer: Answer) -> None:
        self.log(machine.name, f"answers {'yes' if answer.ok else 'no'}: {answer.text}")
        if answer.request:
            self.asked[answer.request - 1].answers.append(answer)

    def _schedule_tick(self, machine: Machine) -> None:
        """Schedule a tick at the earliest deadline of node and transport. It replaces the previous tick."""
        deadlines = [machine.node.next_deadline() if machine.node else None]
        deadlines.append(machine.transport.next_deadline() if machine.transport else None)
        known = [time_ns for time_ns in deadlines if time_ns is not None]
        if not known:
            return
        self._ticks[machine.name] = ticket = self._ticks.get(machine.name, 0) + 1
        self.call_at(min(known), lambda: self._tick(machine, ticket))

    def _tick(self, machine: Machine, ticket: int) -> None:
        if self._ticks.get(machine.name) != ticket or machine.node is None or machine.frozen_since is not None:
            return
        if machine.transport is not None:
            self._transmit(machine, machine.transport.build_due_packets(self.now))
        self.deliver(machine, Tick())

    # --- network ------------------------------------------------------------------------------------------

    def _transmit(self, machine: Machine, packets: tuple[Packet, ...]) -> None:
        for packet in packets:
            for other in self.machines.values():
                if other is not machine:
                    for delay in self.network.draw_delays(machine.name, other.name):
                        self._schedule_arrival(other, packet, delay)

    def _schedule_arrival(self, receiver: Machine, packet: Packet, delay: int) -> None:
        sent = self.now
        self.call_at(sent + delay, lambda: self._on_packet_arrival(receiver, packet, sent))

    def _on_packet_arrival(self, receiver: Machine, packet: Packet, sent: int) -> None:
        if receiver.node is None:
            return
        if receiver.frozen_since is not None:
            receiver.backlog.append((packet, LINK, sent))
        else:
            self._receive(receiver, packet, LINK, sent)

    def _receive(self, receiver: Machine, packet: Packet, link: str, sent: int) -> None:
        if receiver.node is None or receiver.transport is None:
            return
        delivery = receiver.transport.receive(packet, link, self.now)
        self._transmit(receiver, delivery.answers)
        event = delivery.event
        if event is not None:
            self.deliver(receiver, event)
            known = receiver.configuration.settings.nodes
            if isinstance(event, MessageReceived) and event.message.kind == "status" and event.peer in known:
                self._watcher.on_status(self, receiver.name, event.peer, sent)
        if receiver.node is not None:
            self._schedule_tick(receiver)

    def _simulate_ping(self, machine: Machine, run: int, ping: str) -> None:
        """Simulate a ping at every keepalive until this run of the daemon ends."""
        if machine.run != run:
            return
        if (machine.name, ping) not in self.network.lost_pings and machine.name not in self.network.unplugged:
            self.deliver(machine, PingAnswered(ping))
        keepalive = machine.configuration.settings.keepalive_ms * MS
        self.call_at(self.now + keepalive, lambda: self._simulate_ping(machine, run, ping))

    # --- the host -----------------------------------------------------------------------------------------

    def _start_operation(self, machine: Machine, key: str, steps: Iterator[Step]) -> None:
        """Play the steps of an operation one after the other, unless another one supersedes it or its daemon dies."""
        self._schedule_step(machine, key, machine.begin_operation(key), machine.run, list(steps))

    def _schedule_step(self, machine: Machine, key: str, number: int, run: int, queue: list[Step]) -> None:
        if not queue:
            return
        (delay, change, stage) = queue[0]
        rest = queue[1:]

        def finish_step() -> None:
            if machine.operation.get(machine.to_world_key(key)) != number or machine.run != run:
                return
            if change is not None:
                self._apply_change(machine, key, change)
            if stage is not None:
                self.report(machine, GroupReport(key, stage, "as simulated"))
            self._schedule_step(machine, key, number, run, rest)

        self.call_at(self.now + delay, finish_step)

    def _apply_change(self, machine: Machine, key: str, change: str) -> None:
        machine.apply_change(key, change)
        if change == "+address":
            self.log(machine.name, f"{key}: address up")
            self._watcher.on_announcement(self, machine, machine.to_world_key(key))
        elif change == "-address":
            self.log(machine.name, f"{key}: address down")

    def report(self, machine: Machine, report: GroupReport | FenceResult) -> None:
        """Deliver the result of a script or fence device. Queue it if the daemon is frozen."""
        if machine.frozen_since is not None:
            machine.reports.append(report)
        else:
            self.deliver(machine, report)


def shut_down(world: World, name: str) -> None:
    """Ask a daemon to hand over and end."""
    world.send_command(name, Command(Verb.SHUTDOWN))
