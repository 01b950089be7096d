# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real servers on loopback: 127.0.0.1, .2, .3 … stand for machines. Every process ends with its test."""

from __future__ import annotations

import contextlib
import getpass
import os
import re
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Optional

import pytest
from module_utils.pipeline.errors import ValidationError, raise_errors
from module_utils.systems.redis_cluster.change.instance.data import (
    back_up_data_files,
    prepare_files,
    read_running_data,
    read_stopped_data,
)
from module_utils.systems.redis_cluster.change.instance.snapshot import LoadError, serve_files
from module_utils.systems.redis_cluster.change.starts import DataHolder, plan_starts
from module_utils.systems.redis_cluster.change.topology.execute import Executor
from module_utils.systems.redis_cluster.change.topology.migrate import Pace, Progress
from module_utils.systems.redis_cluster.change.topology.planner import TopologyPlan, plan_present
from module_utils.systems.redis_cluster.change.topology.reconcile import Outcome, reconcile
from module_utils.systems.redis_cluster.change.topology.takeover import take_over
from module_utils.systems.redis_cluster.config.desired import DesiredTopology, build_desired_topology
from module_utils.systems.redis_cluster.config.parser import Config, parse_config
from module_utils.systems.redis_cluster.programs import guard
from module_utils.systems.redis_cluster.read.discovery import read_views
from module_utils.systems.redis_cluster.read.report import build_report
from module_utils.systems.redis_cluster.read.resp import Client, CommandError, Credentials, Unreachable
from module_utils.systems.redis_cluster.rules.merge import build_topology
from module_utils.systems.redis_cluster.rules.model import Topology

# One program under several names: Debian's redis-tools brings it along without the service.
PROGRAM = os.environ.get("REDIS_SERVER", "/usr/bin/redis-check-rdb")
PASSWORD = "a-long-secret-for-tests-only"
NODE_TIMEOUT_MS = 1000


def find_free_port() -> int:
    """The first of four ports that are free on all of loopback, with their bus ports.

    Below 32768: from there on the kernel gives ports to clients, and there are many clients here.
    """
    for port in range(11000 + os.getpid() % 1000 * 5, 22700, 5):
        with contextlib.ExitStack() as stack:
            try:
                for number in [*range(port, port + 4), *range(port + 10000, port + 10004)]:
                    stack.enter_context(socket.socket()).bind(("0.0.0.0", number))
            except OSError:
                continue
            return port
    raise AssertionError("no free ports")


class Servers:
    """Instances by address, and the cluster module's own functions on them."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.first = find_free_port()
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.credentials = Credentials(password=PASSWORD, timeout=10)
        self.is_durable = False
        self.keep_dir = directory / "kept"
        #: the steps of all runs, also of those that ended with a refusal
        self.history: list[list[str]] = []
        self.binary = directory / "bin" / "redis-server"
        self.binary.parent.mkdir()
        self.binary.symlink_to(PROGRAM)

    def rows(self, letters: str) -> list[dict[str, Any]]:
        """One instance per letter: a is machine 127.0.0.1."""
        nodes: list[dict[str, Any]] = []
        for letter in letters:
            count = sum(row["machine"] == letter for row in nodes)
            host = f"127.0.0.{ord(letter) - 96}"
            nodes.append({"name": f"{letter}{count}", "host": host, "port": self.first + count, "machine": letter})
        return nodes

    def declare(self, letters: str, **more: Any) -> DesiredTopology:
        return build_desired_topology(self.rows(letters), **{"allow_data_move": True, **more})

    def start(self, *addresses: str, password: str = PASSWORD, more: Sequence[str] = (), waits: bool = True) -> None:
        for address in addresses:
            host, _colon, port = address.partition(":")
            place = self.get_data_dir(address)
            place.mkdir(exist_ok=True)
            words = ["redis-server", "--port", port, "--bind", host, "--dir", str(place), "--cluster-enabled", "yes"]
            words += ["--cluster-announce-ip", host, "--cluster-node-timeout", str(NODE_TIMEOUT_MS)]
            words += ["--cluster-allow-replica-migration", "no"]
            words += ["--appendonly", "yes" if self.is_durable else "no", "--appendfsync", "no"]
            words += ["--save", "", "--loglevel", "notice", "--logfile", str(place / "log")]
            words += ["--requirepass", password, "--masterauth", password, "--repl-diskless-sync-delay", "0", *more]
            # Python ignores SIGXFSZ. The server inherits that, so a limit on file sizes acts like a full disk.
            self.processes[address] = subprocess.Popen(
                words, executable=PROGRAM, stdin=subprocess.DEVNULL, restore_signals=False
            )
        if waits:
            for address in addresses:
                self.wait(address)

    def run_guard(self, event: str, address: str) -> bool:
        """Run the start guard, without its wait for a successor: see test_crash.py. Tell whether it has passed."""
        config = self.directory / "guarded.conf"
        config.write_text(
            f"cluster-announce-ip {address.partition(':')[0]}\nappendonly {'yes' if self.is_durable else 'no'}"
        )
        self.get_data_dir(address).mkdir(exist_ok=True)
        return guard.main([event, str(self.get_data_dir(address)), str(config)], lambda *_: True) == 0

    def boot(self, *addresses: str) -> None:
        """Start instances as systemd does. Those that the guard refuses, or that cannot load their files, stay down."""
        for address in addresses:
            if self.run_guard("start", address):
                try:
                    self.start(address)
                    self.ask(address, "DBSIZE")
                except (AssertionError, CommandError, Unreachable):
                    self.kill(address)

    def wait(self, address: str) -> None:
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline and self.processes[address].poll() is None:
            try:
                host, _colon, port = address.partition(":")
                with socket.create_connection((host, int(port)), 5) as connection:
                    # It listens before it has loaded its data. Any other answer will do, also one in TLS.
                    connection.sendall(f"AUTH {PASSWORD}\r\nPING\r\nQUIT\r\n".encode())
                    with contextlib.suppress(ConnectionResetError), connection.makefile("rb") as replies:
                        if b"LOADING" in replies.read():
                            continue
                return
            except OSError:
                time.sleep(0.05)
        raise AssertionError(f"{address} does not start")

    def client(self, address: str) -> Client:
        host, _colon, port = address.partition(":")
        return Client(host, int(port), self.credentials)

    def get_data_dir(self, address: str) -> Path:
        return self.directory / address.replace(":", "-")

    def ask(self, address: str, *words: Any) -> Any:
        with self.client(address) as client:
            return client.call(*words)

    def route(self, address: str, *words: Any) -> Any:
        """Send a command as a cluster client does: follow MOVED and ASK."""
        asking: list[list[str]] = []
        for _hop in range(5):
            with self.client(address) as client:
                answer = client.pipeline([*asking, words])[-1]
            if not isinstance(answer, CommandError):
                return answer
            if answer.code not in ("MOVED", "ASK"):
                break
            address = answer.text.split()[2]
            asking = [["ASKING"]] * (answer.code == "ASK")
        raise answer

    def route_when_up(self, address: str, *words: Any) -> Any:
        """The same, repeated while the cluster is down. On a busy machine a healthy one can be so for a moment."""
        deadline = time.monotonic() + 60
        while True:
            try:
                return self.route(address, *words)
            except CommandError as error:
                if error.code not in ("CLUSTERDOWN", "LOADING", "MOVED") or time.monotonic() > deadline:
                    raise
            time.sleep(0.2)

    def topology(self, desired: DesiredTopology) -> Topology:
        return build_topology(read_views(desired.instances, self.credentials))

    def wait_for_replication(self, desired: DesiredTopology) -> None:
        """Wait until every connected replica has all writes of its master, also on its disk."""

        def is_done() -> bool:
            now = self.topology(desired)
            writing = ("aof_rewrite_in_progress", "aof_rewrite_scheduled", "master_sync_in_progress")
            return not any(
                member.view.info.get(key) == "1" for member in now.list_running() for key in writing
            ) and all(
                member.offset == master.offset
                for master in now.list_running()
                for member in now.list_replicas(master.id)
                if member.link_up
            )

        self.wait_until(is_done, 60)

    def kill(self, address: str) -> None:
        process = self.processes.pop(address)
        process.kill()
        process.wait()

    def send(self, address: str, number: signal.Signals) -> None:
        self.processes[address].send_signal(number)

    def stop(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()

    def executor(self, desired: DesiredTopology, max_slots: int = 0, timeout: float = 30) -> Executor:
        executor = Executor(
            desired.instances, self.credentials, timeout, Pace(max_slots=max_slots), Progress(), str(self.keep_dir)
        )
        self.history.append(executor.done)
        return executor

    def operate(
        self,
        desired: DesiredTopology,
        planner: Optional[Callable[[DesiredTopology, Topology], TopologyPlan]] = None,
        max_slots: int = 0,
        timeout: float = 30,
    ) -> Outcome:
        chosen = planner or plan_present
        executor = self.executor(desired, max_slots, timeout)
        return reconcile(
            desired, executor, lambda topology: chosen(desired, topology), is_check=False, is_whole=not planner
        )

    def read_config(self, address: str) -> Config:
        return parse_config(f"dir {self.get_data_dir(address)}\nappendonly {'yes' if self.is_durable else 'no'}")

    def start_as_role(self, desired: DesiredTopology) -> list[str]:
        """Start the stopped instances in the order of the role's tasks. Return its steps. Raises ValidationError."""
        addresses = {instance.name: instance.address for instance in desired.instances if not instance.is_down}
        stopped = [name for name, address in addresses.items() if address not in self.processes]
        holders = []
        if stopped:
            for name, address in addresses.items():
                if name in stopped:
                    data = read_stopped_data(str(self.binary), getpass.getuser(), self.read_config(address))
                else:
                    try:
                        with self.client(address) as client:
                            data = read_running_data(client)
                    except CommandError as error:
                        if error.code != "LOADING":
                            raise
                        continue
                lacks_aof = name in stopped and not list(self.get_data_dir(address).glob("*/*.manifest"))
                holders.append(DataHolder(name, address, data, lacks_aof=lacks_aof))
        starts = plan_starts(holders, desired.allowed_repairs)
        raise_errors(starts.errors)
        self.history.append([f"{step.node}: {step.action}" for step in starts.rows])
        for name in starts.backed_up:
            back_up_data_files(self.read_config(addresses[name]), f"{self.keep_dir}/{name}-{time.monotonic_ns()}")
        for is_held in (False, True):
            names = [name for name in stopped if (name in starts.deferred) == is_held]
            for name in names:
                prepare_files(self.read_config(addresses[name]), starts.preparations.get(name, ()))
                assert self.run_guard("start", addresses[name])
            self.start(*(addresses[name] for name in names))
            if not is_held:
                for name in starts.promoted:
                    with self.client(addresses[name]) as client:
                        take_over(client)
        return self.history[-1]

    def run_role(self, desired: DesiredTopology, *allowed: str, absent: Sequence[str] = ()) -> list[str]:
        """Do what the playbook redis_cluster_fix does, and return its steps. ``absent`` has names of instances."""
        instances = tuple(replace(instance, is_down=instance.name in absent) for instance in desired.instances)
        desired = replace(desired, instances=instances, allowed_repairs=desired.allowed_repairs | set(allowed))
        return self.start_as_role(desired) + self.operate(desired, timeout=40).done

    def follow_advice(
        self, desired: DesiredTopology, absent: Sequence[str] = (), *, gives_up: bool = False
    ) -> list[str]:
        """Run, and allow the first repair that each refusal offers. Return the steps of the last run.

        Raises ValidationError if that repair is lose_data, or if there is none. With ``gives_up``, the operator
        chooses lose_data wherever it is offered.
        """
        allowed: set[str] = set()
        while True:
            try:
                return self.run_role(desired, *allowed, absent=absent)
            except ValidationError as error:
                print("  refused:", error.messages)
                if gives_up and "[lose_data]" in str(error) and "lose_data" not in allowed:
                    allowed.add("lose_data")
                    continue
                offers = [
                    re.findall(r"start_stopped and (merge_keys)|allowed_repairs: \[(\w+)\]", text)
                    for text in error.messages
                ]
                words = {"".join(offer[0]) for offer in offers if offer} - {"lose_data"}
                names = set(
                    re.findall(r"do this with (\w+)[\w ]*: send SAVE, stop the unit, and delete nodes.conf", str(error))
                )
                for instance in desired.instances:
                    if instance.name in names:
                        self.ask(instance.address, "SAVE")
                        self.kill(instance.address)
                        (self.get_data_dir(instance.address) / "nodes.conf").unlink()
                if words <= allowed and not names:
                    raise
                allowed |= words

    def read_saved_keys(self, directory: Path) -> set[str]:
        """Return the keys that a server loads from a data directory, or from a snapshot file. None if it cannot."""

        def copy_files(target: str) -> None:
            if directory.is_file():
                shutil.copyfile(directory, f"{target}/dump.rdb")
            else:
                shutil.copytree(directory, target, dirs_exist_ok=True)

        config = f"appendonly {'no' if directory.is_file() else 'yes'}"
        try:
            with serve_files(str(self.binary), getpass.getuser(), copy_files, config) as client:
                return set(client.call("KEYS", "*"))
        except LoadError:
            return set()

    def damage_aof(self, address: str, fraction: float = 0.4) -> None:
        """Overwrite a part of the largest data file of a stopped instance with zeros, as a power failure can."""
        path = max(self.get_data_dir(address).glob("*/*.[ar][od][fb]"), key=lambda path: path.stat().st_size)
        with path.open("r+b") as file:
            file.seek(int(path.stat().st_size * fraction))
            file.write(bytes(512))

    def cut_aof(self, address: str) -> None:
        """Follow the advice in the log of a server with a damaged AOF."""
        (manifest,) = self.get_data_dir(address).glob("*/*.manifest")
        subprocess.run(
            ["redis-check-aof", "--fix", str(manifest)], input=b"y\n", capture_output=True, timeout=60, check=False
        )

    def swap(self, first: str, second: str) -> None:
        """Exchange the data directories of two stopped instances."""
        self.get_data_dir(first).rename(self.get_data_dir("swap"))
        self.get_data_dir(second).rename(self.get_data_dir(first))
        self.get_data_dir("swap").rename(self.get_data_dir(second))

    def wait_until(self, condition: Callable[[], bool], seconds: float = 60) -> None:
        deadline = time.monotonic() + seconds
        while not condition():
            assert time.monotonic() < deadline, "the condition was not met in time"
            time.sleep(0.2)

    def problems(self, desired: DesiredTopology, seconds: float = 0) -> list[str]:
        """Return the problems of the cluster. Wait up to ``seconds`` for them to end."""
        deadline = time.monotonic() + seconds
        while True:
            try:
                messages: list[str] = build_report(desired, self.credentials)[0]["problems"]
            except Unreachable as error:
                messages = [str(error)]
            if not messages or time.monotonic() > deadline:
                return messages
            time.sleep(0.2)

    def check(self, address: str) -> subprocess.CompletedProcess[str]:
        """Return the result of redis-cli --cluster check."""
        return subprocess.run(
            ["redis-cli", "--cluster", "check", address],
            env={**os.environ, "REDISCLI_AUTH": PASSWORD},
            capture_output=True,
            text=True,
            timeout=30,
            check=False,
        )


@pytest.fixture
def servers(tmp_path: Path) -> Iterator[Servers]:
    instances = Servers(tmp_path)
    yield instances
    instances.stop()


@pytest.fixture
def six(servers: Servers) -> tuple[Servers, DesiredTopology]:
    """Six instances on three machines that know nothing of each other yet."""
    desired = servers.declare("aabbcc")
    servers.start(*(instance.address for instance in desired.instances))
    return servers, desired
