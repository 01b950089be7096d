# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drill probe that writes numbered keys, on real servers that change under it."""

from __future__ import annotations

import contextlib
import signal
import socket
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from module_utils.drill.analysis.measures import Budget, collect_write_measures
from module_utils.drill.analysis.timeline import analyse_samples
from module_utils.drill.analysis.verdict import Evidence, Result, judge_probe
from module_utils.drill.analysis.writes import WriteSummary, compare_writes
from module_utils.drill.model import Outcome
from module_utils.drill.probe.redis_client import RedisClient
from module_utils.drill.probe.run_directory import RunDirectory
from module_utils.drill.probe.samples import Recording, read_recording_file
from module_utils.drill.probe.spec import parse_run
from module_utils.systems.redis_cluster.change.topology.planner import plan_failover
from module_utils.systems.redis_cluster.change.topology.reconcile import read_settled_topology
from module_utils.systems.redis_cluster.config.desired import build_desired_topology

Run = Callable[..., RunDirectory]


@pytest.fixture
def start(six: Any, tmp_path: Path) -> Iterator[Run]:
    """A cluster, and a run of probes on it: ``keys`` everywhere and one probe for a slot of each shard."""
    servers, desired = six
    servers.operate(desired)
    assert servers.problems(desired, 60) == []
    secret = tmp_path / "password"
    secret.write_text(servers.credentials.password + "\n")
    runs = []

    def begin(**more: Any) -> RunDirectory:
        first, *others = desired.instances
        common = {
            "kind": "redis",
            "target": first.host,
            "port": first.port,
            "seeds": [instance.address for instance in others],
            "password_file": str(secret),
        }
        keys = {"name": "keys", "interval_ms": 25, "timeout_ms": 10000, "wait": 1, "workers": 128}
        probes = [{**common, **keys, **more}]
        probes += [
            {**common, "name": f"slot-{slot}", "slot": slot, "interval_ms": 100, "timeout_ms": 500}
            for slot in (0, 8192, 16383)
        ]
        run = RunDirectory(str(tmp_path / "runs"), "r1")
        runs.append(run)
        run.start(parse_run({"run_id": "r1", "max_seconds": 600, "probes": probes}))
        # The writers are ordinary threads. On a busy machine their session needs more weight (autogroup, sched(7)).
        with contextlib.suppress(OSError):
            Path(f"/proc/{run.read_state()['pid']}/autogroup").write_text("-20")
        return run

    yield begin
    for run in runs:
        run.stop()


def collect_results(run: RunDirectory) -> tuple[Recording, list[WriteSummary]]:
    run.stop()
    run.read_back()
    recording = read_recording_file(run.get_samples_path())
    assert [readback.get("error") for readback in recording.readbacks.values()] == [None] * 4
    return recording, [
        compare_writes(samples, recording.readbacks[at]["numbers"]) for at, samples in enumerate(recording.samples)
    ]


def judge(summary: WriteSummary) -> Result:
    evidence = Evidence(collect_write_measures(summary), 1, 1, True, 1, 0)
    return judge_probe("keys", evidence, Budget({"lost_protected_writes": 0}))[-1].result


def outcomes(recording: Recording, probe: int) -> set[Outcome]:
    return {sample.outcome for sample in recording.samples[probe]} - {Outcome.PENDING}


def await_writes(servers: Any, run: RunDirectory, count: int = 10) -> None:
    """Wait until each probe has had so many more writes acknowledged."""

    def count_acknowledged() -> list[int]:
        samples = read_recording_file(run.get_samples_path()).samples
        return [sum(sample.outcome is Outcome.OK for sample in probe) for probe in samples]

    before = count_acknowledged()
    servers.wait_until(lambda: all(now >= then + count for now, then in zip(count_acknowledged(), before)), 60)


def test_planned_changes_under_load_lose_nothing(six: Any, start: Run) -> None:
    servers, desired = six
    run = start()
    await_writes(servers, run)
    master = read_settled_topology(desired.instances, servers.credentials, 10)[1].list_serving_masters()[0]
    servers.operate(
        desired,
        lambda desired_topology, topology: plan_failover(desired_topology, topology, [master.name], to_master=False),
    )
    # A light shard gets 500 slots. Every moved slot costs each member a write of nodes.conf.
    more = build_desired_topology(
        [{**row, "weight": 0.1 if row["name"][1] == "2" else 1} for row in servers.rows("aaabbbcc")],
        allow_data_move=True,
    )
    servers.start(*(i.address for i in more.instances if i.address not in servers.processes))
    servers.operate(more)
    less = servers.declare("aabbcc", leaving=[i.address for i in more.instances if i not in desired.instances])
    servers.operate(less)
    await_writes(servers, run)
    recording, summaries = collect_results(run)
    assert outcomes(recording, 0) == {Outcome.OK}
    assert summaries[0].acknowledged == len([s for s in recording.samples[0] if s.outcome is Outcome.OK])
    assert summaries[0].acknowledged > 100
    assert summaries[0].protected
    assert [(summary.lost, summary.foreign, summary.duplicates) for summary in summaries] == [([], [], [])] * 4


@pytest.mark.parametrize(
    "number", [signal.SIGKILL, pytest.param(signal.SIGSTOP, marks=pytest.mark.slow)], ids=["killed", "frozen"]
)
def test_a_dead_master_costs_an_outage_and_no_protected_write(six: Any, start: Run, number: signal.Signals) -> None:
    servers, desired = six
    run = start()
    await_writes(servers, run)
    topology = read_settled_topology(desired.instances, servers.credentials, 10)[1]
    owner = {
        slot: next(m.address for m in topology.list_serving_masters() if slot in m.slots) for slot in (0, 8192, 16383)
    }
    servers.send(owner[8192], number)
    read_settled_topology(
        [i for i in desired.instances if i.address != owner[8192]], replace(servers.credentials, timeout=0.5), 20
    )
    await_writes(servers, run)
    if number is signal.SIGSTOP:
        # It wakes up as a master that was voted out meanwhile.
        servers.send(owner[8192], signal.SIGCONT)
        time.sleep(2)
    recording, summaries = collect_results(run)
    shards = {slot: analyse_samples(samples, 100_000) for slot, samples in zip(owner, recording.samples[1:])}
    assert summaries[0].protected
    assert judge(summaries[0]) is Result.PASS
    assert shards[8192].outages
    assert shards[8192].recovered
    for slot in owner:
        # 1.5 times the node timeout of a second, and two.
        assert shards[slot].outage_us <= 3_500_000
        assert shards[slot].outage_us <= shards[8192].outage_us
    assert recording.samples[2][-1].outcome is not Outcome.TIMEOUT


def test_deleted_keys_are_reported_as_lost(six: Any, start: Run) -> None:
    servers, desired = six
    run = start()
    await_writes(servers, run)
    run.stop()
    masters = read_settled_topology(desired.instances, servers.credentials, 10)[1].list_serving_masters()
    for master in masters:
        with servers.client(master.address) as client:
            for number in (7, 11, 13):
                client.pipeline([["DEL", f"steadfast:r1:keys:{number}"]])
    _recording, summaries = collect_results(run)
    assert summaries[0].lost == [7, 11, 13]
    assert set(summaries[0].lost_protected) == {7, 11, 13}
    assert judge(summaries[0]) is Result.FAIL
    assert summaries[1].lost == []
    assert [key for master in masters for key in servers.ask(master.address, "KEYS", "steadfast:r1:keys:*")] == []


@pytest.mark.slow
def test_without_enough_replicas_nothing_is_called_protected(six: Any, start: Run) -> None:
    run = start(wait=2, wait_ms=50)
    time.sleep(2)
    recording, summaries = collect_results(run)
    assert outcomes(recording, 0) == {Outcome.OK}
    assert summaries[0].protected == 0
    assert judge(summaries[0]) is Result.UNTESTED


def test_a_write_that_was_given_up_does_not_arrive_later() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        # The small window keeps the write in the kernel of the client, as a cut does.
        server.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1024)
        probe = {"name": "keys", "kind": "redis", "mode": "standalone", "target": "127.0.0.1"}
        run = parse_run({"run_id": "r1", "max_seconds": 60, "probes": [{**probe, "port": server.getsockname()[1]}]})
        with pytest.raises(OSError, match="timed out"):
            RedisClient(run.probes[0], 0.2).call_owner("key", ["SET", "key", "x" * 10_000])
        with server.accept()[0] as connection, connection.makefile("rb") as stream, pytest.raises(ConnectionResetError):
            stream.read()
