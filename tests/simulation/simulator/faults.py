# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults and operator commands for the simulator. Each is a value that can be printed and replayed."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from random import Random
from typing import Callable

from module_utils.daemon.config.model import Configuration
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.events import Command, Verb

from .config_variants import VARIANT_COUNT, build_variant, remove_node
from .machine import Scripts
from .world import World


@dataclass(frozen=True)
class Fault:
    """One fault. ``kind``: a key of :data:`KINDS`. ``nodes``: the affected nodes, in order.

    ``value``: an amount (ms, percent). ``argument``: a scope, a group or a ping node.
    """

    kind: str
    nodes: tuple[str, ...] = ()
    value: int = 0
    argument: str = ""

    def __str__(self) -> str:
        parts = [self.kind, " ".join(self.nodes), str(self.value) if self.value else "", self.argument]
        return " ".join(part for part in parts if part)

    def inject(self, world: World) -> None:
        """Apply the fault now, and add it to the timeline."""
        world.log("*", str(self))
        KINDS[self.kind](world, self)


@dataclass(frozen=True)
class Step:
    """A fault and its moment (ns)."""

    at_ns: int
    fault: Fault


Schedule = tuple[Step, ...]


def _cut_link(world: World, fault: Fault) -> None:
    world.network.cut.add((fault.nodes[0], fault.nodes[1]))


def _isolate(world: World, fault: Fault) -> None:
    for other in world.machines:
        for node in fault.nodes:
            if other not in fault.nodes:
                world.network.cut |= {(node, other), (other, node)}


def _freeze(world: World, fault: Fault) -> None:
    name = fault.nodes[0]
    world.freeze(name)
    world.call_at(world.now + fault.value * MS, lambda: world.thaw(name))


def _make_command_fault(verb: Verb) -> Callable[[World, Fault], None]:
    def ask(world: World, fault: Fault) -> None:
        key = fault.argument if any(group.key == fault.argument for group in world.configuration.groups) else None
        scope = "group" if key else fault.argument or "all"
        world.send_command(fault.nodes[0], Command(verb, scope, key))

    return ask


def _make_script_fault(**changes: bool) -> Callable[[World, Fault], None]:
    def change(world: World, fault: Fault) -> None:
        world.machines[fault.nodes[0]].scripts[fault.argument] = Scripts(extra_ns=fault.value * MS, **changes)

    return change


def _make_ping_fault(lost: bool) -> Callable[[World, Fault], None]:
    def change(world: World, fault: Fault) -> None:
        pairs = {(node, fault.argument) for node in fault.nodes}
        if lost:
            world.network.lost_pings |= pairs
        else:
            world.network.lost_pings -= pairs

    return change


def _set_loss(world: World, fault: Fault) -> None:
    world.network.loss = fault.value


def _set_duplicates(world: World, fault: Fault) -> None:
    world.network.duplicates = fault.value


def _set_delay(world: World, fault: Fault) -> None:
    world.network.delay = (MS // 10, max(fault.value * MS, 4 * MS // 10))


def _heal_network(world: World, fault: Fault) -> None:
    del fault
    world.network.heal()
    for name in sorted(world.network.unplugged):
        world.plug(name, True)
    for name in sorted(world.network.mute):
        world.set_own_address(name, True)


def _make_cable_fault(up: bool) -> Callable[[World, Fault], None]:
    return lambda world, fault: world.plug(fault.nodes[0], up)


def _remove_own_address(world: World, fault: Fault) -> None:
    world.set_own_address(fault.nodes[0], False, hears=bool(fault.value))


def _restore_own_address(world: World, fault: Fault) -> None:
    world.set_own_address(fault.nodes[0], True)


def _flap_cables(world: World, fault: Fault) -> None:
    """Unplug and reconnect the cables ``fault.value`` times, changing every half second."""
    name = fault.nodes[0]
    for half in range(2 * fault.value):
        world.call_at(world.now + half * 500 * MS, lambda up=half % 2 == 1: world.plug(name, up))  # type: ignore[misc]


def _load_config_variant(world: World, fault: Fault) -> None:
    world.reload(fault.nodes[0], build_variant(world.configuration, fault.value))


def _load_config_without_peer(world: World, fault: Fault) -> None:
    world.reload(fault.nodes[0], remove_node(world.configuration, fault.nodes[1]))


def _restore_config(world: World, fault: Fault) -> None:
    world.reload(fault.nodes[0], world.configuration)


def _make_switch_fault(works: bool) -> Callable[[World, Fault], None]:
    def change(world: World, fault: Fault) -> None:
        world.switch.works = works
        world.switch.extra_ns = fault.value * MS

    return change


def _boot(world: World, fault: Fault) -> None:
    world.boot(fault.nodes[0])


def _kill(world: World, fault: Fault) -> None:
    world.kill(fault.nodes[0])


def _power_off(world: World, fault: Fault) -> None:
    world.power_off(fault.nodes[0])


#: name -> what it does. The vocabulary is that of Jepsen and of the pacemaker CTS.
KINDS: dict[str, Callable[[World, Fault], None]] = {
    "boot": _boot,
    "kill": _kill,
    "power-off": _power_off,
    "freeze": _freeze,
    "stop": _make_command_fault(Verb.SHUTDOWN),
    "standby": _make_command_fault(Verb.STANDBY),
    "takeover": _make_command_fault(Verb.TAKEOVER),
    "cut": _cut_link,
    "isolate": _isolate,
    "heal": _heal_network,
    "unplug": _make_cable_fault(False),
    "plug": _make_cable_fault(True),
    "flap": _flap_cables,
    "address-lost": _remove_own_address,
    "address-back": _restore_own_address,
    "rewrite": _load_config_variant,
    "forget": _load_config_without_peer,
    "same-files": _restore_config,
    "loss": _set_loss,
    "duplicates": _set_duplicates,
    "delay": _set_delay,
    "ping-lost": _make_ping_fault(True),
    "ping-back": _make_ping_fault(False),
    "start-fails": _make_script_fault(start_fails=True),
    "stop-fails": _make_script_fault(stop_fails=True),
    "scripts-slow": _make_script_fault(),
    "scripts-work": _make_script_fault(),
    "switch-fails": _make_switch_fault(False),
    "switch-slow": _make_switch_fault(True),
    "switch-works": _make_switch_fault(True),
}

#: Kinds of which a schedule of planned operations is made: none of them may cost a single packet.
PLANNED_KINDS = ("standby", "takeover")
#: The kinds of a random schedule. Common kinds are repeated, so that they are drawn more often.
RANDOM_KINDS = (
    *("boot", "boot", "boot", "kill", "power-off", "freeze", "stop", "standby", "takeover"),
    *("cut", "isolate", "heal", "heal", "heal", "loss", "duplicates", "delay"),
    *(
        "unplug",
        "plug",
        "flap",
        "address-lost",
        "address-back",
        "rewrite",
        "rewrite",
        "forget",
        "same-files",
        "same-files",
    ),
    *("ping-lost", "ping-back", "start-fails", "stop-fails", "scripts-slow", "scripts-work"),
)
#: Additional kinds for clusters with fence devices.
POWER_SWITCH_KINDS = ("switch-fails", "switch-slow", "switch-works")


def schedule_cold_start(nodes: Sequence[str], rng: Random, spread_ns: int) -> Schedule:
    """Return steps that boot all nodes at random times within ``spread_ns``."""
    return tuple(Step(rng.randrange(spread_ns + 1), Fault("boot", (node,))) for node in nodes)


def schedule_random_faults(
    configuration: Configuration,
    rng: Random,
    *,
    count: int,
    start_ns: int,
    duration_ns: int,
    kinds: Sequence[str] = RANDOM_KINDS,
) -> Schedule:
    """Return ``count`` faults at random times in [start, start + duration], sorted by time."""
    moments = sorted(start_ns + rng.randrange(duration_ns) for _moment in range(count))
    return tuple(Step(moment, _draw_fault(configuration, rng, rng.choice(kinds))) for moment in moments)


def schedule_repairs(configuration: Configuration, at_ns: int) -> Schedule:
    """Return steps that repair the network, power switch, files and scripts at ``at_ns``."""
    nodes = configuration.settings.nodes
    steps = [
        Step(at_ns, Fault("heal")),
        Step(at_ns, Fault("switch-works")),
        *(Step(at_ns, Fault("same-files", (node,))) for node in nodes),
    ]
    steps += [
        Step(at_ns, Fault("scripts-work", (node,), 0, group.key)) for node in nodes for group in configuration.groups
    ]
    return tuple(steps)


def _draw_fault(configuration: Configuration, rng: Random, kind: str) -> Fault:
    nodes = list(configuration.settings.nodes)
    groups = [group.key for group in configuration.groups]
    pings = [ping.name for ping in configuration.settings.pings]
    node = rng.choice(nodes)
    deadtime_ms = configuration.settings.deadtime_ms
    if kind in ("cut", "forget"):
        return Fault(kind, tuple(rng.sample(nodes, 2)))
    if kind == "freeze":
        return Fault(kind, (node,), rng.choice([deadtime_ms // 4, deadtime_ms, 2 * deadtime_ms, 5 * deadtime_ms]))
    if kind == "flap":
        return Fault(kind, (node,), rng.choice([1, 3, 8]))
    if kind == "address-lost":
        return Fault(kind, (node,), rng.randrange(2))
    if kind == "rewrite":
        return Fault(kind, (node,), rng.randrange(VARIANT_COUNT))
    if kind == "loss":
        return Fault(kind, (), rng.choice([0, 5, 10, 30, 60]))
    if kind == "duplicates":
        return Fault(kind, (), rng.choice([0, 20, 50]))
    if kind == "delay":
        return Fault(kind, (), rng.choice([0, 5, deadtime_ms // 4]))
    if kind in ("standby", "takeover"):
        return Fault(kind, (node,), 0, rng.choice(["all", "local", "foreign", "failback", *groups]))
    if kind in ("start-fails", "stop-fails", "scripts-work"):
        return Fault(kind, (node,), 0, rng.choice(groups))
    if kind == "scripts-slow":
        return Fault(kind, (node,), rng.choice([500, 3000]), rng.choice(groups))
    if kind.startswith("ping-") and pings:
        return Fault(kind, tuple(rng.sample(nodes, rng.randint(1, len(nodes)))), 0, rng.choice(pings))
    if kind in POWER_SWITCH_KINDS:
        return Fault(kind, (), rng.choice([2000, 20000]) if kind == "switch-slow" else 0)
    if kind == "heal" or kind.startswith("ping-"):
        return Fault("heal")
    return Fault(kind, (node,))
