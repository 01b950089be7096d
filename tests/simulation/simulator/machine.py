# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated machine. Its addresses and services survive the daemon, but not a power loss.

It replaces the host side of the daemon. Starts and stops take time, and can be made to fail.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import dataclass, field

from module_utils.daemon.config.model import Configuration
from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.protocol.clock import MS, SECOND
from module_utils.daemon.protocol.events import FenceResult, GroupReport, Stage

from .config_variants import GroupKeys
from .transport import Packet, Transport

#: From power on until the daemon starts.
BOOT_NS = 5 * SECOND


@dataclass
class PowerSwitch:
    """The fence device of all machines. It reports an error unless it ``works``. ``extra_ns``: additional delay."""

    works: bool = True
    extra_ns: int = 0
    resets: list[tuple[str, str]] = field(default_factory=list)  # (requester, target), in order


@dataclass
class Timing:
    """Latencies of the host (ns): (least, most). The defaults are those of rtnetlink and of a quick service."""

    address: tuple[int, int] = (50_000, 300_000)
    service: tuple[int, int] = (20 * MS, 200 * MS)


@dataclass
class Scripts:
    """How the services of one group behave on one machine."""

    start_fails: bool = False
    stop_fails: bool = False
    extra_ns: int = 0


#: One step of an operation: after so many ns, this changes, and this is reported.
Step = tuple[int, "str | None", "Stage | None"]


@dataclass
class Machine:
    """``node`` is None while no daemon runs. ``frozen_since``: the daemon is stopped (SIGSTOP) since then."""

    name: str
    configuration: Configuration
    rng: random.Random
    timing: Timing = field(default_factory=Timing)
    node: CoreNode | None = None
    transport: Transport | None = None
    generation: int = 0
    powered: bool = True
    frozen_since: int | None = None
    backlog: list[tuple[Packet, str, int]] = field(default_factory=list)
    reports: list[GroupReport | FenceResult] = field(default_factory=list)
    addresses: set[str] = field(default_factory=set)
    services: set[str] = field(default_factory=set)
    scripts: dict[str, Scripts] = field(default_factory=dict)
    operation: dict[str, int] = field(default_factory=dict)  # key -> number of the operation in force
    fencing: dict[str, int] = field(default_factory=dict)  # peer -> number of the latest try to reset it
    pending_configuration: Configuration | None = None  # changed while the daemon was frozen
    names: GroupKeys = field(default_factory=lambda: GroupKeys(()))
    world_keys: dict[str, str] = field(default_factory=dict)  # current or former local key -> simulation-wide key
    mute: bool = False  # the daemon knows that there is no own address
    run: int = 0  # counts the runs of the daemon; operations end with their run

    def __post_init__(self) -> None:
        self.configure(self.configuration)

    def is_running(self) -> bool:
        """Return whether the daemon exists and is not frozen."""
        return self.node is not None and self.frozen_since is None

    def configure(self, configuration: Configuration) -> None:
        """Apply a new configuration. Running resources stay, even if their group is renamed."""
        self.configuration = configuration
        self.world_keys.update({group.key: self.names.find_world_key(group) for group in configuration.groups})

    def to_world_key(self, key: str) -> str:
        """Convert a group key of this machine's file to the simulation-wide key."""
        return self.world_keys.get(key, key)

    def to_local_key(self, key: str) -> str:
        """Convert a simulation-wide group key to the key in this machine's file."""
        return next((group.key for group in self.configuration.groups if self.to_world_key(group.key) == key), key)

    def get_scripts(self, key: str) -> Scripts:
        """Return how a group's services behave on this machine."""
        return self.scripts.setdefault(self.to_world_key(key), Scripts())

    def has_services(self, key: str) -> bool:
        """Return whether the group has any service."""
        return any(group.key == self.to_local_key(key) and group.services() for group in self.configuration.groups)

    def begin_operation(self, key: str) -> int:
        """Return the number of a new operation, which cancels the group's previous one."""
        key = self.to_world_key(key)
        self.operation[key] = self.operation.get(key, 0) + 1
        return self.operation[key]

    def plan_take(self, key: str) -> Iterator[Step]:
        """Yield the steps that start addresses and then services. A failed start is rolled back."""
        script = self.get_scripts(key)
        yield self._draw_address_delay_ns(), "+address", Stage.ADDRESSES_UP
        if self.has_services(key):
            yield self._draw_service_delay_ns(key), None if script.start_fails else "+service", None
        if script.start_fails:
            yield self._draw_address_delay_ns(), "-address", Stage.START_FAILED
        else:
            yield 0, None, Stage.STARTED

    def plan_service_stop(self, key: str) -> Iterator[Step]:
        """Yield the step that stops the services and keeps the addresses."""
        fails = self.get_scripts(key).stop_fails and self.has_services(key)
        wait = self._draw_service_delay_ns(key) if self.has_services(key) else 0
        yield wait, None if fails else "-service", Stage.STOP_FAILED if fails else Stage.SERVICES_STOPPED

    def plan_release(self, key: str) -> Iterator[Step]:
        """Yield the steps that stop services and then remove addresses."""
        fails = self.get_scripts(key).stop_fails and self.has_services(key)
        if self.to_world_key(key) in self.services or fails:
            yield self._draw_service_delay_ns(key), None if fails else "-service", Stage.STOP_FAILED if fails else None
        if not fails:
            yield self._draw_address_delay_ns(), "-address", Stage.STOPPED

    def apply_change(self, key: str, change: str) -> None:
        """Add or remove a group's addresses or services. ``change``: for example ``+address``."""
        resources = self.addresses if change.endswith("address") else self.services
        if change.startswith("+"):
            resources.add(self.to_world_key(key))
        else:
            resources.discard(self.to_world_key(key))

    def _draw_address_delay_ns(self) -> int:
        return self.rng.randint(*self.timing.address)

    def _draw_service_delay_ns(self, key: str) -> int:
        return self.rng.randint(*self.timing.service) + self.get_scripts(key).extra_ns
