# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/examples/large-redis.md on lab nodes, while redis-py writes."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.host.process import poll
from steadfast_examples import Example, read_example
from steadfast_verbs import has_changed, open_example, run_verb

pytestmark = pytest.mark.logged
MEMBERS = ("db1", "db2", "db3")
LOGIN = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password)"
#: The lab has a smaller one for the first example.
LIMIT = {"redis_cluster_maxmemory": yaml.safe_load(read_example("large_redis"))["redis_cluster_maxmemory"]}


class SshExample(Example):
    """The same machines, by SSH with sudo."""

    @property
    def uses_ssh(self) -> bool:
        return True


class FilledExample(Example):
    def build(self) -> None:
        BY_SSH.boot()
        self.write_inventory()
        self.provision()
        ask_application("fill")


#: Without -C: to compress random values would take most of the time.
SSH = {"ansible_become": True, "ansible_ssh_args": "-o ControlMaster=auto -o ControlPersist=60s"}
BY_SSH = SshExample("large_redis", "workload", {**LIMIT, **SSH})
EXAMPLE = FilledExample("large_redis", "workload", LIMIT)


def shell(node: str, command: str) -> str:
    return EXAMPLE.lab.execute(node, "sh", "-c", command, timeout=600)[1]


def ask(node: str, command: str) -> str:
    """Return the replies of both instances of a node."""
    return shell(node, f"for port in 7000 7001; do {LOGIN} redis-cli -p $port {command} 2>&1; done")


def count_masters() -> list[int]:
    return [ask(node, "info replication").count("role:master") for node in MEMBERS]


def start_application(command: str) -> subprocess.Popen[str]:
    hosts = json.loads((EXAMPLE.directory / "lab-inventory.yml").read_text())["all"]["hosts"]
    network = ["nsenter", "--net", f"--target={EXAMPLE.lab.state.nodes['client'].pid}"]
    program = [sys.executable, str(Path(__file__).with_name("redis_application.py")), command]
    return subprocess.Popen(
        ["timeout", "1800", *network, *program, *(hosts[node]["lab_addresses"]["service"] for node in MEMBERS)],
        env={**os.environ, "REDISCLI_AUTH": shell("db1", "cat /etc/steadfast-redis/password")},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )


def ask_application(command: str) -> Any:
    return json.loads(start_application(command).communicate(timeout=600)[0])


@contextmanager
def watch(*, is_planned: bool = True) -> Iterator[None]:
    with start_application("write") as application:
        yield
        result = json.loads(application.communicate(timeout=120)[0])
    print("redis-py:", result)
    assert result["writes"] > 20
    assert result["pause_s"] < (10 if is_planned else 30)
    assert not (is_planned and result["lost"])


def measure_verb(verb: str, *options: str) -> int:
    """Run a verb by SSH with sudo. Return the MB of the largest process on the controller."""
    BY_SSH.write_inventory()
    with BY_SSH.start_playbook(f"steadfast.ha.redis_cluster_{verb}", "-e", "ha_backup=backup", *options) as process:
        output = "".join(process.stdout or ())
        _pid, status, usage = os.wait4(process.pid, 0)
    EXAMPLE.write_inventory()
    assert not status, output[-5000:]
    print(verb, *options, usage.ru_maxrss >> 10, "MB")
    return usage.ru_maxrss >> 10


@pytest.fixture(scope="module")
def digest() -> Iterator[Any]:
    with open_example(EXAMPLE):
        result = ask_application("digest")
        assert (result["keys"], result["words"]) == (10_002, 31)
        yield result


@pytest.fixture(autouse=True)
def _keeps_all_values(digest: Any) -> Iterator[None]:
    EXAMPLE.write_inventory()
    yield
    assert ask_application("digest") == digest


def test_a_second_run_changes_nothing_and_verify_passes() -> None:
    with watch():
        assert not has_changed(run_verb(EXAMPLE, ""))
        run_verb(EXAMPLE, "verify")


def test_a_backup_needs_no_memory_and_is_restored_only_if_all_of_it_fits() -> None:
    """Ansible's fetch would need several times the size of a snapshot: ansible/ansible#31194."""
    limit = measure_verb("backup", "--check") + 40
    assert measure_verb("backup") < limit
    assert sum(path.stat().st_size for path in EXAMPLE.directory.glob("backup/*/*.rdb")) > 500_000_000
    ask_application("delete")
    remaining = ask_application("digest")
    # Only the snapshot with the large key does not fit.
    for node in MEMBERS:
        ask(node, "config set maxmemory 250mb")
    assert "target-lacks-memory" in run_verb(EXAMPLE, "restore", fails=True, ha_backup="backup")
    assert ask_application("digest") == remaining
    for node in MEMBERS:
        ask(node, f"config set maxmemory {LIMIT['redis_cluster_maxmemory']}")
    assert measure_verb("restore") < limit
    assert not any(shell(node, "ls -d /var/tmp/steadfast-redis-*") for node in MEMBERS)


def test_a_shard_is_added_and_is_removed_only_if_the_others_have_room() -> None:
    path = EXAMPLE.directory / "inventory.yml"
    inventory = yaml.safe_load(path.read_text())
    inventory["all"]["children"]["redis_cluster"]["hosts"]["db4"] = None
    path.write_text(yaml.safe_dump(inventory))
    leaving: dict[str, Any] = {"ha_accept": "data-move", "redis_cluster_leaving": ["db4:7000", "db4:7001"]}
    small = [{"port": port, "maxmemory": "280mb"} for port in (7000, 7001)]
    with watch():
        assert "MB moves from" in run_verb(EXAMPLE, "", ha_accept="data-move")
        output = run_verb(EXAMPLE, "", fails=True, redis_cluster_instances=small, **leaving)
        assert "target-lacks-memory" in output
        assert not has_changed(output)
        # The large key then ends the link to the replica of its target: redis/redis#6999.
        for node in MEMBERS:
            ask(node, "config set client-output-buffer-limit 'replica 64mb 0 0'")
        run_verb(EXAMPLE, "", **leaving)
    assert any(shell(node, "journalctl -u 'steadfast-redis@*' | grep 'output buffer limits'") for node in MEMBERS)
    EXAMPLE.write_inventory()
    run_verb(EXAMPLE, "spread")


def test_the_drill_passes_with_protected_writes() -> None:
    with watch(is_planned=False):
        output = EXAMPLE.check_playbook("steadfast.ha.drill", "-e", "drill_confirm=yes")
    assert "not tested" not in output


def test_maintain_reboots_each_node_and_loses_no_write() -> None:
    with watch():
        run_verb(EXAMPLE, "maintain", maintain_reboot=True)


@dataclass(frozen=True)
class Server:
    node: str
    port: int

    @property
    def unit(self) -> str:
        return f"steadfast-redis@{self.port}.service"

    def ask(self, command: str) -> str:
        return shell(self.node, f"{LOGIN} redis-cli -p {self.port} {command} 2>&1")

    def wait_for(self, command: str, pattern: str) -> None:
        assert poll(lambda: re.search(pattern, self.ask(command)), bool, 240, 0.5), self.ask(command)

    def stop(self) -> str:
        """Return what the unit has logged meanwhile."""
        since = time.time()
        assert "=success" in shell(self.node, f"systemctl stop {self.unit}; systemctl show -p Result {self.unit}")
        journal = shell(self.node, f"journalctl --sync; journalctl -u {self.unit} --since @{since:.0f}")
        print(journal)
        return journal


@pytest.fixture
def copying_shard() -> Iterator[tuple[Server, Server]]:
    """A master with more than 500 MB, and its replica, which was restarted and loads them for more than a minute."""
    servers = [Server(node, port) for node in MEMBERS for port in (7000, 7001)]
    shard = [server for server in servers if int(server.ask("cluster countkeysinslot 16383"))]
    master, replica = sorted(shard, key=lambda server: server.ask("role"))
    master.ask("config set maxmemory 2gb")
    ask_application("add_ballast")
    shell(replica.node, f"systemctl restart {replica.unit}")
    # Few large values load much faster than the usual many small ones.
    replica.ask("config set key-load-delay 5000 maxmemory 2gb")
    replica.wait_for("info persistence", r"\nloading:1")
    size = int(re.findall(r"loading_total_bytes:(\d+)", replica.ask("info persistence"))[0])
    print("bytes of the copy:", size)
    assert size > 500_000_000
    # A master that returns with its usual limit would evict keys.
    assert ask_application("delete_ballast") == 10_000
    yield master, replica
    replica.ask(f"config set key-load-delay 0 maxmemory {LIMIT['redis_cluster_maxmemory']}")
    shell(master.node, f"rm -f /run/systemd/system/{master.unit}.d/limit.conf; systemctl daemon-reload")
    shell(master.node, f"systemctl start {master.unit}")
    for server in shard:
        server.wait_for("info replication", "state=online|master_link_status:up")
    run_verb(EXAMPLE, "spread")


def test_a_stop_waits_for_the_copy_of_the_replica(copying_shard: tuple[Server, Server]) -> None:
    master, replica = copying_shard
    with watch():
        journal = master.stop()
        replica.wait_for("role", "master")
        replica.wait_for("cluster info", "cluster_state:ok")
    assert "has taken over" in journal


def test_a_stop_that_gives_up_loses_no_write(copying_shard: tuple[Server, Server]) -> None:
    master, replica = copying_shard
    directory = f"/run/systemd/system/{master.unit}.d"
    shell(master.node, f"mkdir -p {directory}; printf '[Service]\\nTimeoutStopSec=40\\n' >{directory}/limit.conf")
    shell(master.node, "systemctl daemon-reload")
    with start_application("write") as application:
        assert "is held back" in master.stop()
        replica.ask("config set key-load-delay 0")
        replica.wait_for("cluster nodes", "master,fail ")
        output = run_verb(EXAMPLE, "verify", fails=True) + run_verb(EXAMPLE, "fix", fails=True)
        print(output[-2000:])
        assert "undrain" not in output
        assert "no-failover no" not in output
        shell(master.node, f"systemctl start {master.unit}")
        replica.wait_for("cluster nodes", "myself,slave ")
        for node in MEMBERS:
            for port in (7000, 7001):
                Server(node, port).wait_for("cluster info", "cluster_state:ok")
        result = json.loads(application.communicate(timeout=120)[0])
    print("redis-py:", result)
    assert result["writes"] > 20
    assert not result["lost"]


def test_the_failback_respects_a_drain() -> None:
    run_verb(EXAMPLE, "drain", ha_node="db1")
    assert poll(lambda: all(ask(node, "client list").count("quiet=1") == 2 for node in MEMBERS), bool, 180, 10)
    time.sleep(20)
    assert count_masters()[0] == 0
    run_verb(EXAMPLE, "undrain", ha_node="db1")
    assert count_masters() == [1, 1, 1]
