# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random journeys on real servers: change the cluster, interrupt the run anywhere, break something, run again.

Each leg has to end healthy, with every acknowledged write and every function. Where the operator allows
``lose_data``, a key may be missing only if a step has counted it and a copy has it.
Replication is asynchronous, so a fault waits until the replicas have the writes, as a client would with WAIT.
Other seeds: REDIS_JOURNEYS=100-150. Another server: REDIS_SERVER=/path/to/valkey-server.
"""

from __future__ import annotations

import contextlib
import functools
import os
import random
import re
import shutil
import signal
from collections.abc import Callable, Sequence
from typing import Any
from unittest import mock

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.topology.execute import ExecutionError
from module_utils.systems.redis_cluster.change.topology.migrate import Pace
from module_utils.systems.redis_cluster.change.topology.planner import plan_present
from module_utils.systems.redis_cluster.change.topology.reconcile import reconcile
from module_utils.systems.redis_cluster.change.topology.steps import Move
from module_utils.systems.redis_cluster.config.desired import DesiredTopology, build_desired_topology
from module_utils.systems.redis_cluster.config.slots import compute_slot, parse_ranges
from module_utils.systems.redis_cluster.read.resp import Client, CommandError, Unreachable
from module_utils.systems.redis_cluster.rules.checks import (
    find_bus_problems,
    find_disagreements,
    find_down_members,
    find_unsynced_replicas,
)
from module_utils.systems.redis_cluster.rules.model import Topology, TopologyMember

LIBRARY = "#!lua name=greetings\nredis.register_function('hello', function() return 'hi' end)"
CHANGING = {"MIGRATE", "RESTORE", "FLUSHALL", "LOAD", "MEET", "ADDSLOTS", "DELSLOTS", "SETSLOT", "REPLICATE"}
CHANGING |= {"FAILOVER", "FORGET", "RESET"}
LIGHT = 0.001
"""Weight of a shard with five slots: few slots move, so that interruptions also hit the other steps."""


class Interrupted(BaseException):
    """Ends a run as a kill does: nothing of the engine catches it."""


@functools.cache
def tags() -> dict[int, int]:
    """A hash tag for each slot."""
    return {compute_slot(str(number)): number for number in range(110_000)}


class Journey:
    def __init__(self, servers: Any, seed: int) -> None:
        servers.is_durable = True
        self.servers = servers
        self.chance = random.Random(seed)
        self.rows = servers.rows("aabbcc")
        self.values: dict[str, str | None] = {}
        self.hot = [0]
        self.serial = 10
        self.involved: list[str] = []
        servers.start(*(member.address for member in self.desired.instances))
        self.run(self.chance.randrange(25, 45))
        self.run()
        for master in self.now().list_serving_masters():
            servers.ask(master.address, "FUNCTION", "LOAD", LIBRARY)
        self.write(self.chance.sample(range(16384), 30), must_succeed=True)

    @property
    def desired(self) -> DesiredTopology:
        return build_desired_topology(self.rows, allowed_repairs=["remove", "takeover", "merge_keys"], threshold=0)

    def now(self) -> Topology:
        return self.servers.topology(self.desired)

    def send(self, *words: Any) -> Any:
        return self.servers.route(self.desired.instances[0].address, *words)

    def write(self, slots: Sequence[int], *, must_succeed: bool = False) -> None:
        for slot in slots:
            key = f"{{{tags()[slot]}}}{self.chance.randrange(5)}"
            value = str(self.chance.random())
            with contextlib.suppress(CommandError, Unreachable):
                (self.read if must_succeed else self.send)("SET", key, value)
                self.values[key] = value

    def run(self, at: int = 0, fault: Callable[[], None] | None = None, counted: set[str] = CHANGING) -> Any:
        """Run the engine while a client writes. Before its command number ``at`` it is killed, or the fault happens."""
        pipeline = Client.pipeline
        count = 0
        is_ours = False

        def count_commands(client: Client, commands: Any) -> Any:
            nonlocal count, is_ours
            if not is_ours and commands and counted & set(commands[0][:2]):
                count = count + 1
                is_ours = True
                self.involved = [*self.involved[-3:], client.address]
                if self.values and count < 100:
                    self.write([commands[0][2] if "SETSLOT" in commands[0] else self.chance.choice(self.hot)])
                if count == at:
                    print("  interrupt before", client.address, commands[0][:5])
                    if fault is None:
                        raise Interrupted
                    fault()
                is_ours = False
            return pipeline(client, commands)

        desired = self.desired
        executor = self.servers.executor(desired, timeout=5 if fault else 40)
        executor.pace = Pace(batch_keys=1)
        expected = (ExecutionError, ValidationError) if fault else (Interrupted,)
        try:
            with mock.patch.object(Client, "pipeline", count_commands), contextlib.suppress(*expected):
                return reconcile(desired, executor, lambda topology: plan_present(desired, topology), is_check=False)
        finally:
            print("  done:", executor.done)
        return None

    def run_and_check(self) -> Any:
        """One run has to repair everything."""
        outcome = self.run()
        self.check()
        return outcome

    def check(self) -> None:
        for address in set(self.servers.processes) - {member.address for member in self.desired.instances}:
            self.servers.kill(address)
        assert {key: self.read("GET", key) for key in self.values} == self.values
        masters = self.now().list_serving_masters()
        assert sum(member.view.keys for member in masters) == sum(value is not None for value in self.values.values())
        assert {self.read("FCALL", "hello", 1, tags()[min(member.slots)]) for member in masters} == {"hi"}
        self.servers.wait_until(lambda: self.servers.check(masters[0].address).returncode == 0)
        assert self.run().plan == []
        deleted = self.chance.choice(sorted(self.values))
        self.read("DEL", deleted)
        self.values[deleted] = None

    def read(self, *words: Any) -> Any:
        return self.servers.route_when_up(self.desired.instances[0].address, *words)

    # Changes of what is declared

    def new_row(self, weight: float) -> dict[str, Any]:
        self.serial += 1
        host = f"127.0.0.{self.serial}"
        name = f"n{self.serial}"
        self.servers.start(f"{host}:{self.servers.first}")
        return {"name": name, "host": host, "port": self.servers.first, "machine": name, "weight": weight}

    def resize(self) -> None:
        self.rows = self.rows[:6] if self.rows[6:] else [*self.rows, self.new_row(LIGHT), self.new_row(LIGHT)]

    def reweigh(self) -> None:
        for row in self.rows[:6]:
            row["weight"] = 1 + self.chance.random() * 4 * LIGHT

    def exchange(self) -> None:
        at = self.chance.randrange(len(self.rows))
        self.rows[at] = self.new_row(self.rows[at].get("weight", 1))

    def fill_moving_slots(self, *, must_succeed: bool = False) -> None:
        moves = [step for step in plan_present(self.desired, self.now()).steps if isinstance(step, Move)]
        self.hot = [slot for step in moves for slot in sorted(step.slots)[:3]] or [0]
        self.write(self.hot * 6, must_succeed=must_succeed)

    # Faults

    def pair(self) -> tuple[TopologyMember, TopologyMember] | None:
        """A master and a replica that has all its data; most often a master that the run has just talked to."""
        now = self.now()
        pairs = [
            (member, other) for member in now.list_running() for other in now.list_replicas(member.id) if other.link_up
        ]
        pairs = [pair for pair in pairs if not pair[0].master]
        pairs += [pair for pair in pairs if pair[0].address in self.involved] * 3
        master_and_replica = self.chance.choice(pairs) if pairs else None
        print("   ", [member.name for member in master_and_replica or ()])
        return master_and_replica

    def allow_time(self, holds: Callable[[], bool]) -> None:
        """After an earlier fault it may never come true."""
        with contextlib.suppress(AssertionError):
            self.servers.wait_until(holds, 6)

    def fail_over(self, pair: tuple[TopologyMember, TopologyMember] | None = None) -> None:
        if pair := pair or self.pair():
            with contextlib.suppress(CommandError):
                self.servers.ask(pair[1].address, "CLUSTER", "FAILOVER")
                self.allow_time(lambda: self.servers.ask(pair[0].address, "ROLE")[0] == "slave")

    def crash(self, pair: tuple[TopologyMember, TopologyMember] | None = None) -> None:
        if pair := pair or self.pair():
            self.servers.kill(pair[0].address)
            self.allow_time(lambda: self.servers.ask(pair[1].address, "ROLE")[0] == "master")
            self.servers.start(pair[0].address)

    def restart(self) -> None:
        addresses = self.chance.sample(sorted(self.servers.processes), self.chance.choice([1, 2, 6]))
        for address in addresses:
            self.servers.kill(address)
        self.servers.start(*addresses)

    def renumber(self, count: int = 0) -> None:
        """Instances come back at new addresses, or at each other's."""
        rows = self.chance.sample(self.rows, count or self.chance.choice([1, 3, len(self.rows)]))
        self.serial += 1
        places = [(f"127.0.{self.serial}.{at + 1}", row["port"]) for at, row in enumerate(rows)]
        if not count and self.chance.random() < 0.3:
            # Only replicas: a replica takes the data of whichever master answers at its master's address.
            replicas = {member.name for member in self.now().list_running() if member.master}
            rows = [row for row in rows if row["name"] in replicas]
            places = [(row["host"], row["port"]) for row in rows[1:] + rows[:1]]
        for row in rows:
            self.servers.kill("{host}:{port}".format(**row))
            self.servers.get_data_dir("{host}:{port}".format(**row)).rename(self.servers.get_data_dir(row["name"]))
        for row, (host, port) in zip(rows, places):
            row.update(host=host, port=port)
            self.servers.get_data_dir(row["name"]).rename(self.servers.get_data_dir(f"{host}:{port}"))
        self.servers.start(*(f"{host}:{port}" for host, port in places))

    def reset_replica(self) -> None:
        if pair := self.pair():
            self.servers.ask(pair[1].address, "CLUSTER", "RESET", self.chance.choice(["SOFT", "HARD"]))

    def lose_disk(self) -> None:
        if pair := self.pair():
            victim = self.chance.choice(pair)
            self.servers.kill(victim.address)
            shutil.rmtree(self.servers.get_data_dir(victim.address))
            # The new machine gets another address: at the old one, its replica would copy its emptiness.
            self.rows = [self.new_row(row.get("weight", 1)) if row["name"] == victim.name else row for row in self.rows]

    def lose_nodes_conf(self) -> None:
        addresses = self.chance.sample(sorted(self.servers.processes), self.chance.choice([1, 2, 4, len(self.rows)]))
        for address in addresses:
            self.servers.kill(address)
            (self.servers.get_data_dir(address) / "nodes.conf").write_text("")
        self.servers.start(*addresses)

    def inject_faults(self, *faults: Callable[[], None]) -> None:
        def is_settled() -> bool:
            now = self.now()
            return not (
                find_bus_problems(now)
                or find_disagreements(now)
                or find_down_members(now)
                or find_unsynced_replicas(now, now.members)
            )

        self.allow_time(is_settled)
        self.servers.wait_for_replication(self.desired)
        fault = self.chance.choice(faults)
        print("  fault:", getattr(fault, "__name__", ""))
        fault()

    def outage(self, *, gives_up: bool = False) -> None:
        """Instances stop, and meet with faults. Some boot, some come late, and the run starts the rest.

        The operator follows the first advice of each refusal, but waits for the late ones instead of lose_data.
        With ``gives_up``, faults may hit all disks of a shard, and the operator chooses lose_data if it is offered.
        """
        chance = self.chance
        servers = self.servers
        now = self.now()
        self.write(chance.sample(range(16384), 20), must_succeed=True)
        servers.wait_for_replication(self.desired)
        rows = chance.sample(self.rows, chance.choice([2, 4, len(self.rows), len(self.rows)]))
        addresses = {row["name"]: "{host}:{port}".format(**row) for row in rows}
        for address in addresses.values():
            servers.send(address, signal.SIGSTOP)
        for address in addresses.values():
            servers.kill(address)
            servers.run_guard("stop", address)
        # One disk of each shard stays whole.
        victims = [
            chance.choice(now.list_shard_members(master)).name
            for master in now.list_serving_masters()
            if chance.random() < 0.5
        ]
        victims += [name for name in addresses if gives_up and chance.random() < 0.3]
        faults = {
            name: chance.choice(["damage", "cut", "erase", "nodes.conf"]) for name in victims if name in addresses
        }
        for name, fault in faults.items():
            if fault == "erase":
                shutil.rmtree(servers.get_data_dir(addresses[name]) / "appendonlydir")
            elif fault == "nodes.conf":
                (servers.get_data_dir(addresses[name]) / "nodes.conf").write_text("va")
            else:
                servers.damage_aof(addresses[name], chance.random() * 0.8)
            if fault == "cut":
                servers.cut_aof(addresses[name])
        swapped = rows[: chance.choice([0, 2, 4])]
        for first, second in zip(swapped[::2], swapped[1::2]):
            servers.swap(addresses[first["name"]], addresses[second["name"]])
            first["host"], second["host"], first["port"], second["port"] = (
                second["host"], first["host"], second["port"], first["port"],
            )  # fmt: skip
        late = [row["name"] for row in chance.sample(rows, chance.choice([0, 1, 2]))]
        booting = [row for row in rows if row["name"] not in late and chance.random() < 0.5]
        directories = [servers.get_data_dir("{host}:{port}".format(**row)) for row in self.rows if gives_up]
        on_disks = {key for directory in directories for key in servers.read_saved_keys(directory)}
        servers.history.clear()
        shutil.rmtree(servers.keep_dir, ignore_errors=True)
        print("outage:", sorted(addresses), faults, "swapped:", [row["name"] for row in swapped], "late:", late)
        print(
            "  masters:",
            [[member.name for member in now.list_shard_members(master)] for master in now.list_serving_masters()],
        )
        print("  booting:", [row["name"] for row in booting])
        servers.boot(*("{host}:{port}".format(**row) for row in booting))
        desired = build_desired_topology(self.rows, threshold=0, allow_data_move=True)
        if late:
            try:
                print("  done:", servers.follow_advice(desired, absent=late, gives_up=gives_up))
                self.write(chance.sample(range(16384), 10))
                servers.wait_for_replication(desired)
            except ValidationError:
                print("  waits for", late)
        print("  done:", servers.follow_advice(desired, gives_up=gives_up))
        if gives_up:
            self.check_losses(on_disks)
        self.check()

    def check_losses(self, on_disks: set[str]) -> None:
        """Each key that a disk had and the cluster lacks was counted by a step, and is in a copy."""
        values = {key: self.read("GET", key) for key in self.values}
        lost = {key for key in on_disks if self.values[key] is not None and values[key] is None}
        steps = [step for run in self.servers.history for step in run]
        counted = sum(int(number) for step in steps for number in re.findall(r"discard (\d+) keys", step))
        copies = {key for copy in self.servers.keep_dir.glob("*") for key in self.servers.read_saved_keys(copy)}
        print(f"  lost {len(lost)} keys, counted {counted}:", steps)
        assert len(lost) <= counted
        assert lost <= copies
        self.values = values
        for master in self.now().list_serving_masters():
            self.servers.ask(master.address, "FUNCTION", "LOAD", "REPLACE", LIBRARY)

    def run_round(self) -> None:
        chance = self.chance
        harmless_faults = (self.fail_over, self.crash, self.restart)
        change = chance.choice([self.resize, self.resize, self.resize, self.reweigh, self.reweigh, self.exchange, None])
        print("leg:", change and change.__name__)
        if change is None:
            self.inject_faults(self.lose_nodes_conf)
        else:
            change()
            self.fill_moving_slots()
            at = chance.randint(1, 5 if change == self.exchange else chance.choice([8, 40]))
            counted = CHANGING if chance.random() < 0.2 else CHANGING - {"MEET"}
            self.run(at, (lambda: self.inject_faults(*harmless_faults)) if chance.random() < 0.25 else None, counted)
            if chance.random() < 0.5:
                self.inject_faults(*harmless_faults)
                self.write(self.hot)
            self.inject_faults(*harmless_faults, self.renumber, self.renumber, self.reset_replica, self.lose_disk)
        if chance.random() < 0.5:
            self.run(chance.randint(1, 15))
        self.run_and_check()


def test_a_short_journey(servers: Any) -> None:
    """A new shard; the run is killed in the middle of a slot; the source fails over; all addresses change."""
    journey = Journey(servers, 1)
    journey.resize()
    journey.fill_moving_slots(must_succeed=True)
    journey.run(2, counted={"MIGRATE"})
    now = journey.now()
    source = next(member for member in now.list_running() if member.address == journey.involved[-1])
    journey.inject_faults(lambda: journey.fail_over((source, now.list_replicas(source.id)[0])))
    journey.write(journey.hot)
    servers.wait_for_replication(journey.desired)
    journey.renumber(8)
    assert f"the move of slot {journey.hot[0]} is half done" in journey.run_and_check().unfinished


@pytest.mark.slow
@pytest.mark.parametrize("seed", sorted(parse_ranges(os.environ.get("REDIS_JOURNEYS", "1-8"))))
def test_a_random_journey(servers: Any, seed: int) -> None:
    journey = Journey(servers, seed)
    for _leg in range(5):
        journey.run_round()


@pytest.mark.slow
@pytest.mark.parametrize("seed", sorted(parse_ranges(os.environ.get("REDIS_JOURNEYS", "1-8"))))
def test_a_random_journey_through_outages(servers: Any, seed: int) -> None:
    journey = Journey(servers, seed)
    for _leg in range(3):
        journey.outage()


@pytest.mark.slow
@pytest.mark.parametrize("seed", sorted(parse_ranges(os.environ.get("REDIS_JOURNEYS", "1-8"))))
def test_a_random_journey_with_consent_to_lose_data(servers: Any, seed: int) -> None:
    journey = Journey(servers, seed)
    for _leg in range(3):
        journey.outage(gives_up=True)
