# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plain data of faults: arguments, facts about the machine, and results."""

from __future__ import annotations

from typing import Optional, TypedDict


class FaultOptions(TypedDict, total=False):
    """``options`` of the module drill_fault, which documents them. Each kind of fault uses some."""

    delay_ms: int
    unit: str
    broken: bool
    managed: bool
    vip: str
    pattern: str
    processes: str
    limit: int
    method: str
    off_command: list[str]
    on_command: list[str]
    hook_environment: dict[str, str]
    interface: str
    peers: list[str]
    direction: str
    interfaces: list[str]
    protocol: str
    ports: list[int]
    percent: int
    workers: int
    path: str
    size_mb: int
    reserve_mb: int
    shift_ms: int


class _CommonArguments(TypedDict, total=False):
    id: str
    kind: str
    target: str
    confirm: bool
    max_seconds: float
    members: list[str]
    quorum: Optional[int]
    faulted: list[str]
    accept_quorum_loss: str
    recovery_command: str
    keep_record: bool


class FaultArguments(_CommonArguments, total=False):
    """The arguments of the module drill_fault."""

    state: str
    options: FaultOptions


class Arguments(_CommonArguments, FaultOptions, total=False):
    """The common arguments and the options in one dictionary, as the planners read them."""


class Process(TypedDict):
    """A process. Its start time ``started`` distinguishes it from a later one with the same pid."""

    pid: int
    started: int
    command: str


class UnitFacts(TypedDict):
    """A systemd unit."""

    load: str
    active: str
    main: Optional[Process]
    all: list[Process]
    #: cgroup.freeze, or '' if the unit cannot be frozen
    freeze_file: str


class InterfaceFacts(TypedDict, total=False):
    """A network interface. ``others`` are the names of all."""

    exists: bool
    others: list[str]
    up: bool
    #: the sysctl keep_addr_on_down
    keep: str
    addresses: list[str]
    routes: str
    routes6: str


class SpaceFacts(TypedDict):
    """The filesystem of a directory. ``free`` is in bytes."""

    directory: bool
    holds_state: bool
    is_root: bool
    free: int


class ClockFacts(TypedDict):
    """The clock of the machine."""

    container: bool
    may_set: bool
    wall_ns: int
    boot_ns: int


class StateDirectoryFacts(TypedDict):
    """Where a fault keeps its record, and how its packed program is started."""

    directory: str
    manager: str
    python: str
    program: str


class Facts(TypedDict, total=False):
    """The results of the queries of a planner."""

    unit: UnitFacts
    environment: dict[str, str]
    matches: list[Process]
    devices: list[str]
    interface: InterfaceFacts
    #: each interface that is up and has an address, except lo
    links: dict[str, InterfaceFacts]
    #: client, server and port of Ansible's SSH connection; empty without one
    connection: dict[str, str]
    egress: bool
    nft: bool
    cpus: int
    space: SpaceFacts
    clock: ClockFacts
    running: list[str]
    library: str
    state_dir: StateDirectoryFacts


#: One instant: ``wall_ns`` since 1970, and ``monotonic_ns``.
Instant = dict[str, int]


class FaultReply(TypedDict, total=False):
    """The result of the module drill_fault, which documents the keys."""

    changed: bool
    diff: dict[str, str]
    words: str
    notes: list[str]
    heals: bool
    t0: Instant
    done: Instant
    at: str
    uncertainty_ns: int
    delayed: bool
    switch: str
    healed: list[str]
    faults: list[FaultStatus]


#: ``from`` is a keyword of Python.
Healing = TypedDict("Healing", {"from": Instant, "to": Instant, "by": str, "errors": list[str]})


class FaultStatus(TypedDict, total=False):
    """What a machine reports of one fault."""

    id: str
    kind: str
    target: str
    words: str
    state: str
    in_force: bool
    armed: bool
    seconds_left: Optional[float]
    t0: Optional[Instant]
    healing: Optional[Healing]
