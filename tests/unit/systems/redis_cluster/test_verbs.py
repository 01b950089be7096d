# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans of the verbs, for three machines. Each has a master at 7000, and a replica of the previous at 7001."""

from __future__ import annotations

import dataclasses
import json
import re
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.refusal import require_acceptance
from module_utils.pipeline.types import Request
from module_utils.systems.redis_cluster.config.acl import parse_acl
from module_utils.systems.redis_cluster.read.instance import create_stopped_instance
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from pipeline_run import list_turns
from redis_world import HOSTS, PORTS, UNCHANGED, make_run, make_state, make_validation
from role_tasks import list_tasks

OLD = "the former password"
NEW = "quite another password"
RUNNING = {**create_stopped_instance(), "running": True, "stopped": False, "is_linked": True, "server": "redis 7.0.15"}


def ask(*arguments: Any, **keywords: Any) -> Request:
    return Request(Acceptance(), *arguments, **keywords)


def make_cluster(
    request: Request, drained: str = "", stored: Any = (OLD,) * 3, rotation: Any = (), **variables: Any
) -> Any:
    """Only n1 has the file ``rotation``, as after an interruption."""
    states = {}
    validations = {}
    files = {host: {"/etc/steadfast-redis/password": text.encode()} for host, text in zip(HOSTS, stored)}
    files["n1"]["/etc/steadfast-redis/rotation"] = "".join(f"{line}\n" for line in rotation).encode()
    for number, host in enumerate(HOSTS):
        common = {**RUNNING, "is_drained": host == drained, "starts_drained": host == drained}
        master = {
            **common,
            "id": host,
            "shard_id": host,
            "is_master": True,
            "slots": 5461 + (not number),
            "replicas": 1,
        }
        replica = {**common, "id": f"replica-{host}", "shard_id": HOSTS[number - 1]}
        states[host] = make_state(running=True, instances={"7000": master, "7001": replica})
        validations[host] = make_validation(instances={port: dict(UNCHANGED) for port in PORTS})
    run = dataclasses.replace(make_run(**variables), states=states, node_files=files, request=request)
    return run.render().add_results(validation=validations)


def plan(cluster: Any) -> Plan:
    result = REDIS_CLUSTER.verbs[cluster.request.verb].plan(cluster)
    require_acceptance(result.findings, cluster.request.acceptance)
    # It fails if the task files of the role cannot carry out this plan.
    list_tasks("redis_cluster", result, cluster.request.verb)
    return result


@pytest.mark.parametrize("verb", ["drain", "undrain", "move", "restart", "rotate", "backup"])
def test_bare_nodes_are_refused(verb: str) -> None:
    with pytest.raises(ValidationError, match="not set up"):
        plan(dataclasses.replace(make_run(), request=ask(verb, "n1", backup="/b")).render())


@pytest.mark.parametrize(
    ("asked", "arguments", "message"),
    [
        (ask("move", "n1"), {"drained": "n1"}, "undrain -e ha_node=n1"),
        (ask("move", "n1", "n2:7000"), {}, "no copy.*n2:7000, n3:7001"),
        (ask("move", "n1", "n2:700"), {}, "did you mean"),
        (ask("drain", "n1"), {"config": {"cluster-replica-no-failover": False}}, "a drain needs"),
        (ask("restart", "n1"), {"drained": "n2"}, "replica on n2 is drained"),
        (ask("restart"), {"replicas": 0}, "No replica can take over"),
        (ask("rotate", revoke=True), {"rotation": [OLD, NEW]}, "without ha_revoke"),
        (ask("rotate", revoke=True), {"former_passwords": [NEW]}, "would stay valid"),
        (ask("rotate", secrets=["certificate"]), {}, "no certificate"),
        (ask("backup"), {}, "ha_backup is missing"),
        (ask("restore", backup="/nowhere"), {}, "/nowhere has no complete backup"),
    ],
)
def test_refusals(asked: Request, arguments: Any, message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        plan(make_cluster(asked, **arguments))


def test_a_master_without_a_successor_is_not_drained() -> None:
    cluster = make_cluster(ask("drain", "n2"))
    cluster.nodes["n1"].validation["preview"]["errors"] = ["no replica"]
    with pytest.raises(ValidationError, match="no replica"):
        plan(cluster)


@pytest.mark.parametrize(("verb", "before", "after"), [("drain", "", "n1"), ("undrain", "n1", "")])
def test_only_the_first_run_has_tasks(verb: str, before: str, after: str) -> None:
    assert list_tasks("redis_cluster", plan(make_cluster(ask(verb, "n1"), before)), verb)
    assert not list_tasks("redis_cluster", plan(make_cluster(ask(verb, "n1"), after)), verb)


@pytest.mark.parametrize(("resource", "targets"), [("", ["n2:7000", "n2:7001"]), ("n1:7000", ["n2:7001"])])
def test_any_instance_names_the_shard_to_move(resource: str, targets: list[str]) -> None:
    assert make_cluster(ask("move", "n2", resource)).nodes["n1"].values["goal"]["targets"] == targets


def test_replicas_restart_first() -> None:
    assert [name[3:] for name in list_turns(plan(make_cluster(ask("restart"))))] == ["7001"] * 3 + ["7000"] * 3


@pytest.mark.parametrize(("verb", "line"), [("restart", "+masterauth ***"), ("rotate", "-user shop on #***")])
def test_no_other_change_is_applied(verb: str, line: str) -> None:
    cluster = make_cluster(ask(verb))
    cluster.nodes["n2"].validation["diffs"] = [f"--- a\n+++ a\n{line}\n"]
    with pytest.raises(ValidationError, match="n2: another change is pending"):
        plan(cluster)


@pytest.mark.parametrize(
    ("asked", "arguments", "used", "valid"),
    [
        (ask("rotate"), {"password": NEW}, OLD, [OLD, NEW]),
        (ask("rotate"), {"rotation": [OLD, NEW]}, OLD, [OLD, NEW]),
        (ask("rotate", round="switch"), {"rotation": [OLD, NEW]}, NEW, [OLD, NEW]),
        (Request(), {"rotation": [OLD, NEW], "stored": [OLD, NEW, OLD]}, NEW, [OLD, NEW]),
        (ask("rotate", revoke=True), {"rotation": [OLD, NEW], "stored": [NEW] * 3}, NEW, [NEW]),
    ],
)
def test_a_password_is_accepted_before_it_is_used(asked: Request, arguments: Any, used: str, valid: list[str]) -> None:
    instance = make_cluster(asked, **arguments).nodes["n3"].config["instances"][0]
    assert used in instance["config"]["text"]
    assert [text for text in (OLD, NEW) if parse_acl(instance["acl"]["text"]).accepts("default", text)] == valid


def test_a_restore_takes_exactly_the_snapshots_of_its_backup(tmp_path: Path) -> None:
    request = ask("restore", backup=str(tmp_path))
    (tmp_path / "shards.json").write_text('{"shards": [{"master": "n1:7000"}]}')
    (tmp_path / "older-7000.rdb").touch()
    with pytest.raises(ValidationError, match="rdb is missing"):
        plan(make_cluster(request))
    (tmp_path / "n1-7000.rdb").touch()
    result = plan(make_cluster(request, restore_replaces=True))
    assert result.steps[0].arguments["files"] == [f"{tmp_path}/n1-7000.rdb"]
    assert result.consent


def write_backup(directory: Path, host: str = "n1", **more: Any) -> str:
    directory.mkdir(exist_ok=True)
    (directory / "shards.json").write_text(json.dumps({"shards": [{"master": f"{host}:7000"}], **more}))
    (directory / f"{host}-7000.rdb").touch()
    return f"{directory}/{host}-7000.rdb"


def plan_restore(location: Path) -> Plan:
    return plan(make_cluster(ask("restore", backup=str(location))))


def test_a_backup_gets_a_new_directory_that_a_restore_finds_only_when_it_is_complete(tmp_path: Path) -> None:
    backup: Any = plan(make_cluster(ask("backup", backup=str(tmp_path)))).steps[0].arguments
    draft = Path(backup["draft"])
    write_backup(draft, format=backup["index"]["format"])
    with pytest.raises(ValidationError, match="no complete backup"):
        plan_restore(tmp_path)
    directory = draft.rename(backup["directory"])
    assert directory.parent == tmp_path
    assert plan_restore(tmp_path).steps[0].arguments["files"] == [f"{directory}/n1-7000.rdb"]


def test_a_restore_takes_the_newest_backup_of_its_cluster_and_offers_the_others(tmp_path: Path) -> None:
    of_version_3 = write_backup(tmp_path)
    older = write_backup(tmp_path / "20270101T000000Z-n1", format=1)
    newest = write_backup(tmp_path / "20270102T000000Z-n1", format=1)
    foreign = write_backup(tmp_path / "20270103T000000Z-x1", "x1", format=1)
    result = plan_restore(tmp_path)
    assert result.steps[0].arguments["files"] == [newest]
    assert f"takes {Path(newest).parent}" in result.report
    offers = [
        plan_restore(Path(name)).steps[0].arguments["files"] for name in re.findall(r"ha_backup=(\S+)", result.report)
    ]
    assert offers == [[foreign], [older], [of_version_3]]


def test_a_new_cluster_is_not_given_the_backup_of_one_of_two_others(tmp_path: Path) -> None:
    only = write_backup(tmp_path / "20270101T000000Z-x1", "x1")
    assert plan_restore(tmp_path).steps[0].arguments["files"] == [only]
    write_backup(tmp_path / "20270102T000000Z-y1", "y1")
    with pytest.raises(ValidationError, match="several clusters"):
        plan_restore(tmp_path)


@pytest.mark.parametrize(("index", "message"), [('{"format": 2}', "newer version"), ("{", "cannot read")])
def test_a_newest_backup_that_cannot_be_read_is_not_passed_over(tmp_path: Path, index: str, message: str) -> None:
    write_backup(tmp_path / "20270101T000000Z-n1")
    write_backup(tmp_path / "20270102T000000Z-n1")
    (tmp_path / "20270102T000000Z-n1" / "shards.json").write_text(index)
    with pytest.raises(ValidationError, match=f"(?s){message}.*ha_backup={tmp_path}/20270101T000000Z-n1"):
        plan_restore(tmp_path)


def test_a_job_of_awx_writes_no_backup_into_its_own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", str(tmp_path))
    with pytest.raises(ValidationError, match="AWX deletes"):
        make_cluster(ask("backup", backup=f"{tmp_path}/project/backup"))
    write_backup(tmp_path)
    assert plan_restore(tmp_path).rows


@pytest.mark.parametrize("verb", ["move", "drain"])
def test_the_plan_has_the_risks_of_its_failovers(verb: str) -> None:
    cluster = make_cluster(ask(verb, "n2"))
    cluster.nodes["n1"].validation["preview"].update(steps=["promote"], warnings=["n2 will hold 2 of 3 masters"])
    assert plan(cluster).warnings == ["n2 will hold 2 of 3 masters"]


def test_a_move_exempts_all_masters_of_its_node_from_the_failback_once() -> None:
    cluster = make_cluster(ask("move", "n2", "n1:7000"))
    assert [step.node for step in plan(cluster).rows] == ["n2:7000", "n2:7001"]
    for instance in cluster.states["n2"]["instances"].values():
        instance["is_moved"] = True
    assert not list_tasks("redis_cluster", plan(cluster), "move")


def test_a_drain_without_a_successor_can_be_accepted_and_says_what_is_lost() -> None:
    request = Request(Acceptance(["no-successor"], is_extra=True), "drain", "n2")
    cluster = make_cluster(request, appendonly=False, save_points=[])
    cluster.nodes["n1"].validation["preview"]["errors"] = ["no replica"]
    assert "keys are lost" in plan(cluster).rows[0].clients


@pytest.mark.parametrize(("maxmemory", "rules"), [("64mb", ["target-lacks-memory"]), ("128mb", [])])
def test_keys_have_to_fit_into_the_limit_that_the_run_sets(maxmemory: str, rules: list[str]) -> None:
    cluster = make_cluster(Request(), maxmemory=maxmemory)
    needs = [{"name": "n2:7000", "size": 100 << 20, "master": ""}]
    cluster.nodes["n1"].validation["preview"].update(needs=needs, limits={"n2:7000": 80 << 20})
    assert [finding.rule for finding in REDIS_CLUSTER.plan_change(cluster).findings] == rules


@pytest.mark.parametrize("is_extra", [False, True])
def test_evictions_are_accepted_only_for_one_run(is_extra: bool) -> None:
    cluster = make_cluster(Request(Acceptance(["target-lacks-memory"], is_extra)))
    assert cluster.nodes["n1"].values["goal"]["check_memory"] != is_extra


def set_free_space(cluster: Any, memory_mb: int, disk_mb: int) -> None:
    cluster.states["n2"]["free_space"] = {
        "memory_bytes": memory_mb << 20,
        "resident_bytes": dict.fromkeys(PORTS, 50 << 20),
        "disks": [{"name": "/srv", "free_bytes": disk_mb << 20, "instances": list(PORTS)}],
    }


@pytest.mark.parametrize(
    ("memory_mb", "disk_mb", "variables", "short"),
    [
        (200, 200, {"maxmemory": "0"}, []),
        (199, 200, {"maxmemory": "0"}, ["memory"]),
        (200, 200, {"maxmemory": "0", "memory_max": "149M"}, ["unit", "unit"]),
        (199, 199, {}, ["disk"]),
        (199, 199, {"appendonly": False, "save_points": []}, []),
    ],
)
def test_keys_have_to_fit_into_the_machine(memory_mb: int, disk_mb: int, variables: Any, short: list[str]) -> None:
    cluster = make_cluster(Request(), **variables)
    set_free_space(cluster, memory_mb, disk_mb)
    cluster.nodes["n1"].validation["preview"]["growth"] = {"n2:7000": 100 << 20, "n2:7001": 100 << 20}
    findings = REDIS_CLUSTER.plan_change(cluster).findings
    assert [finding.text.split()[1] for finding in findings if finding.refusal != "never"] == short


def test_a_restore_knows_the_disks_and_check_mode_says_what_it_leaves_out(tmp_path: Path) -> None:
    (tmp_path / "shards.json").write_text('{"shards": []}')
    cluster = make_cluster(ask("restore", backup=str(tmp_path)))
    set_free_space(cluster, 1, 1)
    assert "not checked" in plan(dataclasses.replace(cluster, is_check_mode=True)).warnings[0]
    assert not plan(cluster).warnings
    assert plan(cluster).steps[0].arguments["spaces"][0]["instances"] == ["192.0.2.2:7000", "192.0.2.2:7001"]


def test_a_host_whose_instances_leave_is_not_new() -> None:
    """The rules do not see a new host, and would report member-unknown."""
    cluster = make_cluster(Request())
    cluster.states["n3"].update(running=False, instances={}, other_instances=cluster.states["n3"]["instances"])
    cluster.nodes["n3"].validation["instances"] = {}
    assert not REDIS_CLUSTER.plan_change(cluster).new_hosts


def test_a_backup_fetches_snapshots_and_a_rotation_saves_the_passwords_first() -> None:
    assert list_tasks("redis_cluster", plan(make_cluster(ask("backup", backup="/b"))), "backup") == ["fetch_snapshots"]
    tasks = list_tasks("redis_cluster", plan(make_cluster(ask("rotate"))), "rotate")
    assert tasks[0] == "Save the valid passwords, or delete the former password"
