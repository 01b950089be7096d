# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All clusters of a play are read, planned and checked together. Only changes take turns, and the lock."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from typing import Any

import pytest
from stand_in_clusters import SYSTEMS, Run, StandIn, build_cluster, run_plays

OTHER_SYSTEMS = [pytest.param(name, marks=pytest.mark.slow) for name in SYSTEMS if name != "keepalived"]


def build_clusters(system: str, directory: Path, *conditions: dict[str, Any]) -> dict[str, StandIn]:
    """Return one cluster for each entry, in a group of its own."""
    hosts = {}
    for number, condition in enumerate(conditions, 1):
        cluster = build_cluster(system, directory, number, **condition)
        groups = {f"{host.group}_group": f"{host.group}{number}" for host in cluster.values()}
        for name, host in cluster.items():
            hosts[name] = StandIn(f"{host.group}{number}", {**host.variables, **groups}, host.results)
    return hosts


def run_tasks(directory: Path, hosts: dict[str, StandIn], *tasks: object, arguments: tuple[str, ...] = ()) -> Run:
    run = run_plays(directory, hosts, [{"hosts": "all", "tasks": tasks}], *arguments)
    return run._replace(output=" ".join(run.output.split()))


def include(system: str, entry: str = "main") -> dict[str, object]:
    return {"include_role": {"name": f"steadfast.ha.{system}", "tasks_from": entry}}


def list_calls(run: Run, host: str) -> list[str]:
    return [line.split()[1] for line in run.journal if line.split()[0] == host]


@pytest.mark.parametrize("system", ["keepalived", *OTHER_SYSTEMS])
def test_ten_clusters_with_nothing_to_do_need_the_tasks_of_one(system: str, tmp_path: Path) -> None:
    runs = [run_tasks(tmp_path, build_clusters(system, tmp_path, *[{}] * count), include(system)) for count in (1, 10)]
    assert [(run.code, run.output.count("Nothing to do.")) for run in runs] == [(0, 1), (0, 10)], runs[1].output
    assert runs[0].output.count("TASK [") == runs[1].output.count("TASK [") <= 18
    # The second call has the files and the request as a client. Both depend on what the first has read.
    for host in {line.split()[0] for line in runs[1].journal}:
        assert list_calls(runs[1], host) == ["setup", "look", f"{system}_info", f"{system}_info"]


@pytest.mark.parametrize("system", ["keepalived", *OTHER_SYSTEMS])
def test_verify_checks_all_clusters_together_and_fails_only_the_sick_one(system: str, tmp_path: Path) -> None:
    hosts = build_clusters(system, tmp_path, {"is_down": True}, {}, {})
    # A rescue keeps the failed hosts in the play.
    run = run_tasks(tmp_path, hosts, {"block": [include(system, "verify")], "rescue": [{"ping": {}}]})
    rescued = [host for host in hosts if "ping" in list_calls(run, host)]
    assert rescued == [host for host in hosts if host.startswith("c1")], run.output
    assert Counter(word for word in run.output.split() if word in ("Result:", "Stopped:")) == {
        "Result:": 2,
        "Stopped:": 1,
    }
    assert run.output.count("Check the prerequisites of all nodes]") == 1


def test_each_cluster_is_planned_with_its_own_variables(tmp_path: Path) -> None:
    hosts = build_clusters("keepalived", tmp_path, {}, {})
    for name in ("c2n1", "c2n2"):
        hosts[name].variables["ha_keep_failed_change"] = "perhaps"
    run = run_tasks(tmp_path, hosts, include("keepalived"), {"ping": {}})
    assert "'perhaps' is neither true nor false" in run.output
    assert [host for host in hosts if "ping" in list_calls(run, host)] == ["c1n1", "c1n2"]


def test_no_cluster_is_changed_after_one_that_was_taken_back(tmp_path: Path) -> None:
    hosts = build_clusters("keepalived", tmp_path, {"changing": "c1n2"}, {"changing": "c2n2"}, {})
    for name in ("c1n1", "c1n2"):
        hosts[name].results["is_harmed"] = True
    run = run_tasks(tmp_path, hosts, include("keepalived"), {"ping": {}})
    assert "TAKEN BACK" in run.output
    assert "keepalived (keepalived2) is left as it is" in run.output
    assert {"lock", "node_files"}.isdisjoint(list_calls(run, "c2n2"))
    assert [host for host in hosts if "ping" in list_calls(run, host)] == ["c3n1", "c3n2"]


@pytest.mark.parametrize(("has_other_run", "readings"), [(False, 1), (True, 2)])
def test_the_nodes_are_read_again_if_another_run_has_had_the_lock(
    has_other_run: bool, readings: int, tmp_path: Path
) -> None:
    hosts = build_clusters("keepalived", tmp_path, {"changing": "c1n2"})
    (tmp_path / "locks").mkdir()
    hosts["c1n1"].results["locked_meanwhile"] = has_other_run and str(tmp_path / "locks/steadfast-lock-keepalived")
    run = run_tasks(tmp_path, hosts, include("keepalived"), arguments=("-e", f"__cluster_lock_dir={tmp_path}/locks"))
    assert (run.code, run.output.count("Check the variables, and read the node]")) == (0, readings), run.output
    assert list_calls(run, "c1n2").index("lock") < list_calls(run, "c1n2").index("cluster_record")
