# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master stops while its replica cannot take over. The packed program runs on real servers, and a client writes."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from typing import Any

import pytest
from module_utils.programs.packing import pack_program
from module_utils.programs.sources import collect_sources
from module_utils.systems.redis_cluster.config.entries import HANDOVER_MODULE
from module_utils.systems.redis_cluster.config.replies import parse_fields
from module_utils.systems.redis_cluster.read.resp import CommandError

from .watched_cluster import Cluster

pytestmark = pytest.mark.slow
#: of a slot of the first master
TAG = "{b}"
KEYS = 2000
SWITCH = "cluster-replica-no-failover"


class Shard(Cluster):
    """The first shard has keys."""

    def __init__(self, servers: Any, stack: contextlib.ExitStack, **options: Any) -> None:
        super().__init__(servers, stack, **options)
        self.acknowledged = 0
        self.clients[self.master].pipeline([["SET", f"{TAG}{number}", os.urandom(500)] for number in range(KEYS)])
        assert self.clients[self.master].call("DBSIZE") == KEYS
        servers.wait_until(lambda: self.clients[self.master].call("WAIT", 1, 100))
        servers.wait_for_replication(self.desired)

    def read_info(self, name: str) -> dict[str, str]:
        return parse_fields(self.servers.ask(name, "INFO"))

    def restart_replica(self, load_s: int, *, keeps_files: bool = False, answers: bool = True) -> None:
        """Return when it loads: its own files, or else the copy. A server answers only between two chunks."""
        self.servers.kill(self.replica)
        options = f"--key-load-delay {load_s * 10**6 // KEYS} --appendonly {'yes' if keeps_files else 'no'}"
        if answers:
            options += " --loading-process-events-interval-bytes 1024"
        directory = self.instances[self.replica].runtime_dir
        (directory / "dump.rdb").unlink(missing_ok=True)
        (directory / "log").write_text("")
        self.servers.start(self.replica, more=[*self.options[self.replica], *options.split()], waits=False)
        self.servers.wait_until(lambda: "Loading RDB" in (directory / "log").read_text())

    def write(self, has_ended: threading.Event, padding: int) -> None:
        with contextlib.suppress(CommandError, OSError), self.servers.client(self.master) as client:
            while not has_ended.wait(0.02):
                client.call("SET", f"{TAG}padding", bytes(padding))
                self.acknowledged = client.call("INCR", f"{TAG}count")

    def stop_unit(self, limit_s: int = 300, padding: int = 0) -> str:
        """Stop the master as systemd does, while a client writes. Return the journal."""
        instance = self.instances[self.master]
        process = self.servers.processes[self.master]
        (instance.runtime_dir / "known.service").write_text(f"[Service]\nTimeoutStopSec={limit_s}\n")
        program = self.servers.directory / "handover.pyz"
        program.write_bytes(pack_program(collect_sources(HANDOVER_MODULE)))
        command = [sys.executable, "-IS", program, "stop", instance.config_file, instance.runtime_dir, "a@1.service"]
        has_ended = threading.Event()
        writer = threading.Thread(target=self.write, args=(has_ended, padding))
        writer.start()
        try:
            result = subprocess.run(
                command, env={"MAINPID": str(process.pid)}, capture_output=True, text=True, timeout=limit_s, check=False
            )
            print(result.stderr)
            assert not result.returncode
            process.terminate()
            process.wait(60)
        finally:
            has_ended.set()
            writer.join()
        return result.stderr

    def check_writes(self, name: str) -> None:
        """Wait until an instance is the master. It must have all writes."""
        self.servers.wait_until(lambda: self.read_info(name)["role"] == "master")
        assert int(self.servers.route_when_up(name, "GET", f"{TAG}count") or 0) >= self.acknowledged
        assert self.servers.ask(name, "DBSIZE") >= KEYS

    def is_held(self) -> bool:
        with contextlib.suppress(CommandError, OSError), self.instances[self.replica].connect() as client:
            self.watchers[self.replica].check(client, 0)
        return bool(self.servers.ask(self.replica, "CONFIG", "GET", SWITCH)[1] == "yes")

    def check_hold(self) -> None:
        """The replica waits for its master, and takes over at the next failure."""
        self.servers.ask(self.replica, "CONFIG", "SET", "key-load-delay", 0)
        self.servers.wait_until(lambda: self.read_info(self.replica)["loading"] == "0")
        self.servers.wait_until(lambda: "master,fail " in self.servers.ask(self.replica, "CLUSTER", "NODES"))
        assert self.is_held()
        self.servers.start(self.master, more=self.options[self.master])
        self.check_writes(self.master)
        self.servers.wait_until(lambda: not self.is_held())
        self.servers.kill(self.master)
        self.check_writes(self.replica)

    def run_script(self, script: str) -> None:
        with self.servers.client(self.master) as client:
            # Until then it is silent on the cluster bus, and would be replaced.
            client.call("CONFIG", "SET", "busy-reply-threshold", 100)
            client.set_timeout(0.5)
            with pytest.raises(OSError, match="timed out"):
                client.call("EVAL", f"{script} while true do end", 1, f"{TAG}script")


@pytest.fixture
def shard(servers: Any, request: pytest.FixtureRequest) -> Iterator[Shard]:
    with contextlib.ExitStack() as stack:
        yield Shard(servers, stack, **getattr(request, "param", {}))


@pytest.mark.parametrize("answers", [True, False], ids=["answers", "silent"])
def test_long_copy(shard: Shard, answers: bool) -> None:
    shard.restart_replica(45, answers=answers)
    journal = shard.stop_unit()
    shard.check_writes(shard.replica)
    assert shard.acknowledged
    assert "has taken over" in journal
    assert not shard.is_held()


@pytest.mark.parametrize("diskless", ["yes", "no"])
def test_own_files(shard: Shard, diskless: str) -> None:
    """It loads its AOF, then waits for a slow snapshot, and loads that."""
    shard.servers.ask(shard.master, "CONFIG", "SET", "repl-diskless-sync", diskless, "rdb-key-save-delay", 16000)
    shard.servers.ask(shard.replica, "BGREWRITEAOF")
    shard.servers.wait_for_replication(shard.desired)
    shard.restart_replica(8, keeps_files=True)
    assert "has taken over" in shard.stop_unit()
    shard.check_writes(shard.replica)


@pytest.mark.parametrize("shard", [{}, {"uses_tls": True}], indirect=True, ids=["plain", "tls"])
def test_limit(shard: Shard) -> None:
    shard.restart_replica(200)
    assert "is held back" in shard.stop_unit(limit_s=20)
    shard.check_hold()


def test_frozen(shard: Shard) -> None:
    shard.servers.send(shard.replica, signal.SIGSTOP)
    journal = shard.stop_unit(padding=50_000)
    shard.servers.send(shard.replica, signal.SIGCONT)
    shard.check_hold()
    assert "no progress" in journal
    assert str(shard.instances[shard.master].runtime_dir) in journal


@pytest.mark.parametrize("role", ["master", "replica"])
@pytest.mark.parametrize("shard", [{"more": "--cluster-node-timeout 15000"}], indirect=True, ids=[""])
def test_stall(shard: Shard, role: str) -> None:
    name = getattr(shard, role)
    shard.servers.send(name, signal.SIGSTOP)
    threading.Timer(8, shard.servers.send, (name, signal.SIGCONT)).start()
    assert "has taken over" in shard.stop_unit(padding=100_000)
    shard.check_writes(shard.replica)


def test_loop(shard: Shard) -> None:
    limits = ["client-output-buffer-limit", "replica 64kb 0 0", "repl-backlog-size", "16kb"]
    shard.servers.ask(shard.master, "CONFIG", "SET", *limits)
    shard.restart_replica(3)
    assert "no progress" in shard.stop_unit(padding=200_000)
    # Without new writes, the last copy may have succeeded.
    if shard.is_held():
        shard.check_hold()
    shard.check_writes(shard.replica)


def test_down(shard: Shard) -> None:
    """The server itself keeps a replica from an election until it was in sync once."""
    shard.servers.kill(shard.replica)
    assert "no replica can take over" in shard.stop_unit()
    shard.servers.start(shard.replica, more=shard.options[shard.replica])
    log = shard.instances[shard.replica].runtime_dir / "log"
    shard.servers.wait_until(lambda: "unable to failover: Disconnected" in log.read_text())


def test_drained(shard: Shard) -> None:
    shard.restart_replica(200)
    shard.servers.ask(shard.replica, "CONFIG", "SET", SWITCH, "yes")
    assert "no replica can take over" in shard.stop_unit()
    assert shard.read_info(shard.replica)["slave_priority"] == "100"


def test_cache(shard: Shard) -> None:
    """The master would return empty, and a replica that has waited for it would copy that."""
    shard.servers.ask(shard.master, "CONFIG", "SET", "appendonly", "no")
    shard.restart_replica(200)
    assert "are lost" in shard.stop_unit(limit_s=20)
    assert not shard.is_held()


@pytest.mark.parametrize("shard", [{"replicas": 2}], indirect=True, ids=[""])
def test_two_replicas(shard: Shard) -> None:
    shard.restart_replica(600)
    journal = shard.stop_unit()
    shard.check_writes(journal.partition(" has taken over")[0].split()[-1])


def test_reading_script(shard: Shard) -> None:
    shard.run_script("")
    assert "has taken over" in shard.stop_unit()


@pytest.mark.parametrize("shard", [{}, {"more": "--rename-command SHUTDOWN unknown"}], indirect=True, ids=["", "kill"])
def test_writing_script(shard: Shard) -> None:
    shard.run_script("redis.call('set', KEYS[1], 1)")
    # as after a minute
    shard.servers.ask(shard.replica, "CLIENT", "KILL", "TYPE", "master")
    assert "script" in shard.stop_unit()
    shard.check_writes(shard.replica)
    assert shard.servers.route_when_up(shard.replica, "GET", f"{TAG}script") is None


@pytest.mark.parametrize("shard", [{"uses_tls": True}], indirect=True, ids=["tls"])
def test_script_and_copy(shard: Shard) -> None:
    shard.restart_replica(200)
    shard.acknowledged = shard.servers.ask(shard.master, "INCR", f"{TAG}count")
    shard.run_script("redis.call('set', KEYS[1], 1)")
    shard.stop_unit()
    shard.check_hold()
