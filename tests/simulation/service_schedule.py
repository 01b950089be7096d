# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random schedules of faults for a simulated cluster with a service."""

from __future__ import annotations

from random import Random
from typing import TYPE_CHECKING, Any

import pytest
from module_utils.daemon.config.model import Failback
from module_utils.daemon.protocol.clock import MS, SECOND
from module_utils.daemon.protocol.events import Command, Verb
from service_oracle import SERVED_BOUND_NS, ServiceOracle, can_serve, is_served, list_problems
from service_world import FIRST, SECOND_VIP, Script, ServiceWorld, Wiring, build_configuration, list_devices

from simulator.campaign import format_timeline
from simulator.oracle import Violation

if TYPE_CHECKING:
    from collections.abc import Callable

LAYOUTS = ((2, Wiring.ONE_NETWORK), (2, Wiring.TWO_NETWORKS), (2, Wiring.DIRECT_CABLE), (3, Wiring.TWO_NETWORKS))
FAULTS = (
    *("script", "script", "script", "die", "die", "stray", "crash", "crash", "restart", "reboot", "reload", "reload"),
    *("standby", "standby", "takeover", "hang", "pause", "unplug", "block", "firewall", "heal", "heal"),
)
CHECK_FAULTS = ("service-hangs", "sick") * 6


class Run:
    """One world with its oracle."""

    def __init__(self, seed: int, nodes: int = 2, wiring: Wiring = Wiring.TWO_NETWORKS, **settings: Any) -> None:
        self.rng = Random(seed)
        self.faults = FAULTS + CHECK_FAULTS * ("checks" in settings)
        self.layout = 0
        self.oracle = ServiceOracle()
        self.build = lambda layout: build_configuration(nodes, wiring, layout, **settings)
        self.world = ServiceWorld(self.build(0), Random(seed), wiring=wiring, watcher=self.oracle)
        for name in self.world.machines:
            self.world.boot(name)
        self.wait(10_000)

    def wait(self, ms: int) -> None:
        self.world.run_until(self.world.now + ms * MS)

    def wait_until(self, condition: Callable[[], object], what: str) -> None:
        end = self.world.now + SERVED_BOUND_NS + 5 * SECOND
        while not condition():
            if self.world.now > end:
                raise Violation(f"never: {what}; problems: {list_problems(self.world)}")
            self.wait(1000)

    def inject(self, fault: str, name: str) -> None:
        world = self.world
        rng = self.rng
        device = rng.choice(list_devices(world.wiring))
        delay = rng.choice([100, 1500, 6000, 20_000]) * MS
        script = rng.choice(list(Script))
        layout = rng.randrange(3)
        world.log("*", f"{fault} {name} ({device}, {delay // MS} ms, {script.value}, layout {layout})")
        self.oracle.note_fault()
        actions: dict[str, Callable[[], object]] = {
            "script": lambda: world.scripts.update({name: script}),
            "die": lambda: world.stop_service(name),
            "service-hangs": lambda: world.hung.update(world.runners),
            "sick": lambda: world.sick.symmetric_difference_update({name}),
            "stray": lambda: world.start_service(name, by_daemon=False),
            "crash": lambda: world.kill(name),
            "restart": lambda: world.send_command(name, Command(Verb.SHUTDOWN)),
            "reboot": lambda: world.power_off(name),
            "reload": lambda: self._reload(layout),
            "standby": lambda: world.send_command(name, Command(Verb.STANDBY)),
            "takeover": lambda: world.send_command(name, Command(Verb.TAKEOVER)),
            "hang": lambda: self._freeze(name, delay, whole_machine=False),
            "pause": lambda: self._freeze(name, delay, whole_machine=True),
            "unplug": lambda: world.unplugged.add((name, device)),
            "block": lambda: world.blocked.add((name, device)),
            "firewall": lambda: world.firewalls.add(name),
            "heal": self.heal_network,
        }
        if name not in world.paused:
            actions[fault]()
        world.tell_carriers()
        if fault == "reboot":
            world.call_at(world.now + delay // 2, lambda: world.power_on(name))
        if fault in ("crash", "restart", "reboot"):
            self._boot_later(name, world.machines[name].run if fault == "restart" else -1, delay)

    def heal_network(self) -> None:
        self.oracle.note_fault()
        for faults in (self.world.unplugged, self.world.blocked, self.world.firewalls):
            faults.clear()
        self.world.tell_carriers()

    def _boot_later(self, name: str, run: int, delay: int) -> None:
        def boot() -> None:
            machine = self.world.machines[name]
            if name in self.world.paused or (machine.node is not None and machine.run == run):
                self._boot_later(name, run, SECOND)
            else:
                self.world.boot(name)

        self.world.call_at(self.world.now + delay, boot)

    def _reload(self, layout: int) -> None:
        self.layout = layout
        for name in self.world.machines:
            delay = self.rng.choice([0, 100, 3000]) * MS
            self.world.call_at(
                self.world.now + delay, lambda name=name: self.world.reload(name, self.build(self.layout))
            )

    def _freeze(self, name: str, delay: int, *, whole_machine: bool) -> None:
        def thaw() -> None:
            self.world.paused.discard(name)
            self.world.thaw(name)

        if self.world.machines[name].is_running():
            self.world.freeze(name)
            self.world.paused.update([name] * whole_machine)
            self.world.call_at(self.world.now + delay, thaw)

    def play(self) -> None:
        """Bursts of faults. After each, the service has to come back in spite of them. Then all is healed."""
        world = self.world
        for _burst in range(3):
            for _fault in range(self.rng.randint(1, 4)):
                self.inject(self.rng.choice(self.faults), self.rng.choice(list(world.machines)))
                self.wait(self.rng.choice([1, 100, 1000, 5000]))
            self.wait(25_000)
            self.wait_until(self._is_served_or_excused, "served")
        self.heal_network()
        world.scripts = dict.fromkeys(world.machines, Script.WORKS)
        self.wait_until(self._avoids_sick_nodes, "the address is on a node whose check passes")
        world.sick.clear()
        self.wait_until(self._is_clean, "status 0")

    def _avoids_sick_nodes(self) -> bool:
        world = self.world
        if not world.sick or world.sick == set(world.machines):
            return True
        self._is_clean()  # as an operator, who clears old failures
        return world.sick.isdisjoint(world.holding(FIRST if self.layout == 2 else SECOND_VIP))

    def _is_served_or_excused(self) -> bool:
        if is_served(self.world) or not can_serve(self.world):
            return True
        excuse = self.oracle.find_excuse_for_outage(self.world)
        self.oracle.excused.update([excuse] if excuse else [])
        return excuse is not None

    def _is_clean(self) -> bool:
        problems = list_problems(self.world)
        for name in (name for name, codes in problems.items() if "group-failed" in codes):
            self.world.send_command(name, Command(Verb.CLEANUP))
        is_served_once = is_served(self.world) and len(self.world.runners) == 1
        return is_served_once and self.world.is_ready() and not any(problems.values())


def play_seed(seed: int, **settings: Any) -> Run:
    run = Run(seed, *LAYOUTS[seed % len(LAYOUTS)], auto_failback=Failback.ON if seed % 3 else Failback.OFF, **settings)
    try:
        run.play()
    except Violation as error:
        pytest.fail(f"seed {seed}: {error}\n{format_timeline(run.world.lines[-80:])}")
    return run
