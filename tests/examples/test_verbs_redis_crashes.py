# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Redis master ends uncleanly, and is back at once. Its files lack writes that WAIT has confirmed."""

from __future__ import annotations

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("redis_cluster")]

ROUNDS = 10
#: of a slot of the first shard
KEY = "{b}counter"
WRITER = Path(__file__).with_name("confirmed_writes.py").read_text(encoding="utf-8")
LOGIN = "export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password)"
#: A server keeps writes in its memory while its last fsync has not ended. A busy disk makes that last.
KILL = """
timeout 40 sh -c 'while dd if=/dev/zero of=/var/lib/busy bs=1M count=200 conv=fsync; do :; done' >/dev/null 2>&1 &
pid=$(systemctl show --value --property=MainPID steadfast-redis@{port})
timeout 35 redis-cli -p {port} -r -1 -i 0.005 info persistence | grep -qE 'buffer_length:[0-9]{{3}}' && echo buffered
kill -9 $pid; kill $!; rm /var/lib/busy
"""
#: A container keeps its page cache when it loses its power. So the last second of the AOF is cut off by hand.
LOSE_A_SECOND = """
aof=$(ls -v /var/lib/steadfast-redis/{port}/appendonlydir/*.incr.aof | tail -1)
size=$(stat -c %s $aof); sleep 1
kill -STOP $(systemctl show --value --property=MainPID steadfast-redis@{port})
truncate -s $size $aof
"""


def find_master(example: UserExample) -> tuple[str, str, str]:
    """Wait until each shard has a replica in sync. Return node, address and port of the master that has the key."""
    each = "for port in 7000 7001; do redis-cli -p $port {} 2>&1 || true; done"
    for _attempt in range(240):
        script = f"{LOGIN}; {each.format('info replication')}; {each.format('cluster info')}"
        infos = "".join(example.shell(node, script) for node in example.nodes)
        if (infos.count("master_link_status:up"), infos.count("cluster_state:ok")) == (3, 6):
            for node in example.nodes:
                for line in example.shell(node, f"{LOGIN}; {each.format('cluster nodes')}").splitlines():
                    if "myself,master" in line and " 0-" in line:
                        address, _colon, port = line.split()[1].partition("@")[0].rpartition(":")
                        return node, address, port
        time.sleep(0.5)
    raise AssertionError(f"the cluster has not recovered:\n{infos}")


def count_lost_writes(example: UserExample, end_master: Callable[[str, str], None]) -> int:
    node, address, port = find_master(example)
    other = next(name for name in example.nodes if name != node)
    with ThreadPoolExecutor() as pool:
        writer = pool.submit(example.lab.execute, other, "python3", "-c", WRITER, address, port, KEY, timeout=90)
        time.sleep(1.5)
        end_master(node, port)
        confirmed = int(writer.result()[1])
    assert confirmed
    node, address, port = find_master(example)
    return max(0, confirmed - int(example.shell(node, f"{LOGIN}; redis-cli -p {port} get {KEY}")))


def test_no_confirmed_write_is_lost_by_a_kill(example: UserExample) -> None:
    outputs = []

    def kill(node: str, port: str) -> None:
        outputs.append(example.shell(node, f"{LOGIN}; {KILL.format(port=port)}"))

    assert [count_lost_writes(example, kill) for _round in range(ROUNDS)] == [0] * ROUNDS
    print(f"{sum('buffered' in output for output in outputs)} kills have hit writes that were not in the AOF")
    assert any("buffered" in output for output in outputs)


def test_no_confirmed_write_is_lost_by_a_power_cycle(example: UserExample) -> None:
    def cycle_power(node: str, port: str) -> None:
        example.shell(node, LOSE_A_SECOND.format(port=port))
        example.lab.power_off(node)
        example.lab.power_on(node)

    assert [count_lost_writes(example, cycle_power) for _round in range(ROUNDS)] == [0] * ROUNDS


def test_the_cluster_comes_back_by_itself_after_all_machines_have_lost_their_power(example: UserExample) -> None:
    for node in example.nodes:
        example.lab.power_off(node)
    for node in example.nodes:
        example.lab.power_on(node)
    find_master(example)
    run_verb(example, "spread")
    run_verb(example, "verify")
    assert not has_changed(run_verb(example, ""))
