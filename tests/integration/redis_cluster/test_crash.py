# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master ends without its last writes, and starts again. The guard and the packed program run on real servers."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

import pytest
from module_utils.programs.packing import pack_program
from module_utils.programs.sources import collect_sources
from module_utils.systems.redis_cluster.config.entries import HANDOVER_MODULE, HANDOVER_PROGRAM
from module_utils.systems.redis_cluster.programs import guard

from .watched_cluster import Cluster

#: of a slot of the first master
KEY = "{b}counter"
#: the time for an election, by the node timeout of ``Cluster``
ELECTION_S = 6


class Shard(Cluster):
    """The first shard has one key."""

    def __init__(self, servers: Any, stack: contextlib.ExitStack, **options: Any) -> None:
        super().__init__(servers, stack, **options)
        self.stack = stack
        self.directory = servers.get_data_dir(self.master)
        shutil.copy(guard.__file__, servers.directory)
        (servers.directory / HANDOVER_PROGRAM).write_bytes(pack_program(collect_sources(HANDOVER_MODULE)))
        config = (self.directory / "known.conf").read_text().replace("former", servers.credentials.password)
        (self.directory / "guarded.conf").write_text(config)
        self.write("saved", options.get("replicas", 1))
        self.aof = max(self.directory.glob("*/*.incr.aof"))
        self.saved_size = self.aof.stat().st_size

    def write(self, value: str, replicas: int = 1) -> None:
        client = self.clients[self.master]
        client.call("SET", KEY, value)
        self.servers.wait_until(lambda: client.call("WAIT", replicas, 100) >= replicas)

    def crash(self) -> None:
        """Kill the master. Its AOF lacks all but the first write."""
        self.servers.kill(self.master)
        os.truncate(self.aof, self.saved_size)

    def start_guard(self) -> subprocess.Popen[bytes]:
        script = self.servers.directory / "guard.py"
        command = [sys.executable, "-IS", script, "start", self.directory, self.directory / "guarded.conf"]
        process = self.stack.enter_context(subprocess.Popen(command, start_new_session=True))
        self.stack.callback(lambda: process.poll() is None and os.killpg(process.pid, signal.SIGKILL))
        return process

    def start_master(self, process: subprocess.Popen[bytes], seconds: float = 40) -> None:
        assert process.wait(seconds) == 0
        self.servers.start(self.master, more=self.options[self.master])

    def read(self) -> str:
        """Return the value that lasts, when the former master and its replica have copied each other."""

        def is_linked() -> bool:
            infos = [self.servers.ask(name, "INFO", "replication") for name in (self.master, self.replica)]
            return any("role:master" in info and "state=online" in info for info in infos) or all(
                "master_link_status:up" in info for info in infos
            )

        self.servers.wait_until(is_linked, 60)
        return self.servers.route_when_up(self.replica, "GET", KEY)


@pytest.fixture
def stack() -> Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as opened:
        yield opened


@pytest.mark.parametrize("uses_tls", [False, pytest.param(True, marks=pytest.mark.slow)])
def test_the_replica_takes_over_first_and_the_shard_fails_back(
    servers: Any, stack: contextlib.ExitStack, uses_tls: bool
) -> None:
    shard = Shard(servers, stack, uses_tls=uses_tls)
    shard.write("confirmed")
    shard.watch(5)
    shard.crash()
    shard.start_master(shard.start_guard())
    assert shard.read() == "confirmed"
    shard.clients[shard.master] = stack.enter_context(shard.instances[shard.master].connect())
    del shard.watchers[shard.master]
    shard.watch(5)
    shard.watchers[shard.master] = type(shard.watchers[shard.replica])(shard.instances[shard.master], str(shard.lock))
    shard.wait_for_votes()
    assert shard.watch(90) == shard.home


def test_of_two_replicas_the_one_with_the_write_takes_over(servers: Any, stack: contextlib.ExitStack) -> None:
    """Redis itself would elect the other one, because this one is drained."""
    shard = Shard(servers, stack, replicas=2)
    nodes = [line.split() for line in servers.ask(shard.master, "CLUSTER", "NODES").splitlines()]
    myself = next(words[0] for words in nodes if "myself" in words[2])
    (behind,) = {words[1].partition("@")[0] for words in nodes if words[3] == myself} - {shard.replica}
    servers.ask(shard.replica, "CONFIG", "SET", "cluster-replica-no-failover", "yes")
    servers.ask(behind, "CONFIG", "SET", "masterauth", "wrong")
    servers.ask(behind, "CLIENT", "KILL", "TYPE", "master")
    shard.write("confirmed")
    shard.crash()
    shard.start_master(shard.start_guard())
    assert shard.read() == "confirmed"


def test_without_a_majority_of_masters_the_replica_takes_over(servers: Any, stack: contextlib.ExitStack) -> None:
    shard = Shard(servers, stack)
    shard.write("confirmed")
    servers.kill(shard.home[1])
    shard.crash()
    shard.start_master(shard.start_guard())
    assert shard.read() == "confirmed"


@pytest.mark.slow
def test_a_frozen_replica_keeps_its_master_down(servers: Any, stack: contextlib.ExitStack) -> None:
    shard = Shard(servers, stack)
    shard.write("confirmed")
    servers.send(shard.replica, signal.SIGSTOP)
    shard.crash()
    process = shard.start_guard()
    with pytest.raises(subprocess.TimeoutExpired):
        process.wait(2 * ELECTION_S)
    servers.send(shard.replica, signal.SIGCONT)
    shard.start_master(process)
    assert shard.read() == "confirmed"


@pytest.mark.slow
@pytest.mark.parametrize("is_restarted", [False, True])
def test_a_master_starts_if_its_replica_has_ended_too(
    servers: Any, stack: contextlib.ExitStack, is_restarted: bool
) -> None:
    shard = Shard(servers, stack)
    servers.kill(shard.replica)
    shard.crash()
    if is_restarted:
        servers.start(shard.replica, more=shard.options[shard.replica])
    shard.start_master(shard.start_guard(), ELECTION_S - 1)
    assert servers.route_when_up(shard.master, "GET", KEY) == "saved"


@pytest.mark.slow
def test_a_replica_that_was_cut_off_long_ago_does_not_take_over(servers: Any, stack: contextlib.ExitStack) -> None:
    shard = Shard(servers, stack)
    servers.ask(shard.replica, "CONFIG", "SET", "masterauth", "wrong")
    servers.ask(shard.replica, "CLIENT", "KILL", "TYPE", "master")
    time.sleep(38)
    shard.write("only on the master", replicas=0)
    servers.kill(shard.master)
    shard.start_master(shard.start_guard())
    assert servers.route_when_up(shard.master, "GET", KEY) == "only on the master"
