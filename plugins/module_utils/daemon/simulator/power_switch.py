# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A power switch for all machines: what stands behind a fence device."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ..protocol.clock import MS, SECOND
from ..protocol.events import Fenced

if TYPE_CHECKING:
    from .machine import Machine
    from .world import World

#: From power on until the daemon starts.
BOOT_NS = 5 * SECOND


@dataclass
class PowerSwitch:
    """``works``: else it answers with an error. ``extra_ns``: how much slower it is than usual."""

    works: bool = True
    extra_ns: int = 0
    resets: list[tuple[str, str]] = field(default_factory=list)  # who had whom reset, in order

    def ask(self, world: World, machine: Machine, target: str) -> None:
        """A daemon wants a machine to be reset; it is told how that went, if it still runs."""
        run, works = machine.run, self.works
        machine.fencing[target] = number = machine.fencing.get(target, 0) + 1

        def end() -> None:
            if works:
                self.resets.append((machine.name, target))
                world.note(target, f"is reset by {machine.name}")
                world.power_off(target)
                world.at(world.now + BOOT_NS, lambda: world.boot(target))
            if machine.run == run and machine.fencing[target] == number:
                world.report(machine, Fenced(target, works, "as simulated"))

        world.at(world.now + world.rng.randint(200, 2000) * MS + self.extra_ns, end)
