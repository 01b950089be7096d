# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups that are removed, renamed, added or changed at any moment, also while they move.

Whatever remembers something of a group for longer than one event must bear this, and must forget the group in the end.
"""

from __future__ import annotations

import enum
import sys
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING, Any

import pytest
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.model import DialectChoice
from module_utils.daemon.core.ownership import State
from module_utils.daemon.host.net import addresses
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.events import Command, Verb

from simulator.samples import build_sample
from simulator.world import shut_down

sys.path.insert(0, str(Path(__file__).parent))

from hosted import HostedWorld

if TYPE_CHECKING:
    from collections.abc import Iterator

    from module_utils.daemon.config.model import Configuration

#: The same addresses in other groups, under other names, with and without services.
FILES = (
    "n1 IPaddr::10.0.0.8 10.0.0.9 db\nn2 IPaddr::10.0.0.10 web\n",
    "n1 IPaddr::10.0.0.8/24/eth0 10.0.0.9\nn2 IPaddr::10.0.0.10\n",
    "n1 IPaddr::10.0.0.9 db\nn1 IPaddr::10.0.0.8\n",
    "n2 IPaddr::10.0.0.8 10.0.0.9 10.0.0.10 10.0.0.11\n",
    "n2 IPaddr::10.0.0.11\n",
)
#: What is in force in the end: a group with a new name, or one with more in it than it had.
LAST = ("n1 IPaddr::10.0.0.12 10.0.0.8 10.0.0.9 web\n", "n1 IPaddr::10.0.0.8 10.0.0.9 10.0.0.12 web\n")


def configurations(basis: Configuration, *texts: str) -> list[Configuration]:
    return [replace(basis, groups=parse_haresources(text, ["n1", "n2"]).groups) for text in texts]


def run_with_reloads(seed: int) -> HostedWorld:
    """Both nodes get the same files, a moment apart; commands, stops and crashes come in between."""
    chance = Random(seed)
    dialect = DialectChoice.CLASSIC if seed % 3 == 1 else DialectChoice.AUTO
    files = configurations(build_sample(2, dialect=dialect), *FILES)
    world = HostedWorld(files[0], Random(seed))
    for name in world.machines:
        world.boot(name)
    world.run_until(world.now + chance.choice([0, 1, 300, 5000]) * MS)
    for _ in range(20):
        name = chance.choice(["n1", "n2"])
        what = chance.choice(["reload", "reload", "reload", "standby", "takeover", "stop", "kill", "boot", "look"])
        if what == "reload":
            configuration = chance.choice(files)
            for each in chance.sample(["n1", "n2"], 2):
                world.reload(each, configuration)
                world.run_until(world.now + chance.choice([0, 1, 50]) * MS)
        elif what == "stop":
            shut_down(world, name)
        elif what in ("kill", "boot"):
            getattr(world, what)(name)
        elif what == "look":
            if world.machines[name].is_running():
                world.hosts[name].addresses.audit()
        else:
            world.send_command(name, Command(Verb(what)))
        world.run_until(world.now + chance.choice([0, 1, 2, 10, 50, 300, 2000]) * MS)
    last = configurations(files[0], *LAST)[seed % 2]
    for _ in range(2):  # what had to be stopped is forgotten with the next reload
        for name in world.machines:
            world.boot(name)
            world.reload(name, last)
        world.run_until(world.now + 60_000 * MS)
    return world


DAEMON_PACKAGE = addresses.__name__.partition(".")[0]


def find_stale_keys(thing: Any, gone: set[str], path: str = "", seen: set[int] | None = None) -> Iterator[str]:
    """Where something is kept by the key of a group that is gone."""
    seen = set() if seen is None else seen
    if id(thing) in seen or isinstance(thing, (str, bytes, int, float, type, enum.Enum)) or thing is None:
        return
    seen.add(id(thing))
    if isinstance(thing, (dict, set, frozenset)):
        for key in thing:
            if gone & set(key if isinstance(key, tuple) else (key,)):
                yield f"{path}[{key!r}]"
    if isinstance(thing, dict):
        for key, value in thing.items():
            yield from find_stale_keys(value, gone, f"{path}[{key!r}]", seen)
    elif isinstance(thing, (list, tuple, set, frozenset)):
        for value in thing:
            yield from find_stale_keys(value, gone, f"{path}[]", seen)
    elif type(thing).__module__.startswith(f"{DAEMON_PACKAGE}.") and hasattr(thing, "__dict__"):
        for name, value in vars(thing).items():
            if name not in ("world", "machine"):
                yield from find_stale_keys(value, gone, f"{path}.{name}", seen)


@pytest.mark.parametrize("seed", [*range(11), 37, 144, 159, 442])
def test_whatever_a_reload_meets_every_address_has_one_holder_and_old_groups_are_forgotten(
    seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(addresses, "BATCH_SIZE", 1)
    world = run_with_reloads(seed)
    here = {ip: world.holding(ip) for ip in ("10.0.0.8", "10.0.0.9", "10.0.0.10", "10.0.0.11", "10.0.0.12")}
    assert [len(here[ip]) for ip in here] == [1, 1, 0, 0, 1], here
    known = {
        group.key for configuration in configurations(world.configuration, *FILES) for group in configuration.groups
    }
    for name, machine in world.machines.items():
        host = world.hosts[name]
        present = {group.key for group in machine.configuration.groups}
        gone = known - present
        parts = (machine.node, host.orders, host.groups, host.addresses, host.announcer)
        assert [place for part in parts for place in find_stale_keys(part, gone, type(part).__name__)] == []
        assert gone
        # The same search finds the groups that stay.
        assert list(find_stale_keys(machine.node, present))


BEFORE = "n1 IPaddr::10.0.0.8 db\n"


@pytest.mark.fault(
    "A line of `haresources` is changed while its group starts or moves",
    "The group arrives with what is new; clients notice nothing",
)
@pytest.mark.parametrize("stage", ["coming up", "services stop", "offered"])
@pytest.mark.parametrize("after", ["n1 IPaddr::10.0.0.8 10.0.0.9 db\n", "n1 IPaddr::10.0.0.8/24/eth0 10.0.0.9 db\n"])
def test_a_group_that_is_on_its_way_while_its_line_changes_arrives_with_all_that_is_new(stage: str, after: str) -> None:
    """What an operator wanted of it counts under its new name, too, and clients notice nothing."""
    before, new = configurations(build_sample(2), BEFORE, after)
    (key,) = (group.key for group in before.groups)
    world = HostedWorld(before, Random(3))
    for name in world.machines:
        world.boot(name)

    def reached() -> bool:
        node = world.machines["n1"].node
        assert node is not None
        hold = node._context.get_group(key)
        state, stopped = {
            "coming up": (State.TAKING, False),
            "services stop": (State.GIVING, False),
            "offered": (State.GIVING, True),
        }[stage]
        return hold.state is state and hold.services_stopped is stopped and world.holding("10.0.0.8") != []

    if stage != "coming up":
        world.run_until(20_000 * MS)
        world.send_command("n1", Command(Verb.STANDBY))
    while not reached():
        world.run_until(world.now + MS // 4)
    for name in world.machines:
        world.reload(name, new)
    for _ in range(5000):
        world.run_until(world.now + MS)
        assert world.holding("10.0.0.8") != []
    holder = "n1" if stage == "coming up" else "n2"
    assert [world.holding(ip) for ip in ("10.0.0.8", "10.0.0.9")] == [[holder], [holder]]
    assert {name: len(services) for name, services in world.running.items()} == {"n1": 0, "n2": 0, holder: 1}
