# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up, and the variables of an adoption, for three masters with a replica each."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from checkup_world import judge_states, list_findings
from module_utils.catalogue.facts import Facts
from module_utils.catalogue.output import format_evidence
from module_utils.catalogue.rule import apply_rules
from module_utils.checkup.reserve import judge_reserve
from module_utils.host.accounts import find_account
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.refusal import RefusalError
from module_utils.pipeline.types import Request
from module_utils.systems.redis_cluster.adopt.variables import adopt_cluster
from module_utils.systems.redis_cluster.config.acl import hash_password
from module_utils.systems.redis_cluster.config.directives import DEFAULTS
from module_utils.systems.redis_cluster.config.instance import ServerSettings
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.read.client_files import read_client_file
from module_utils.systems.redis_cluster.read.former import find_obstacles
from module_utils.systems.redis_cluster.read.found import FoundInstance, parse_command_line
from module_utils.systems.redis_cluster.read.from_files import complete_settings
from module_utils.systems.redis_cluster.read.reader import list_changed_settings
from module_utils.systems.redis_cluster.read.resp import CommandError
from module_utils.systems.redis_cluster.read.settings import find_unsaved, list_written
from module_utils.systems.redis_cluster.rules.catalogue import RULES
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from pipeline_run import consent, decide
from redis_servers import NODES, Servers
from redis_world import decide_files, make_run
from rule_examples.redis_cluster import EXAMPLES, THREE_PORTS, build_four_masters

#: n2:7001 has taken over from n1:7000
FAILED_OVER = NODES.replace("master - 0 0 1 connected 0-5460", "slave n2:7001 0 0 1 connected").replace(
    "slave n1:7000 0 0 1 connected", "master - 0 0 4 connected 0-5460"
)
WITH_FAILED = f"{NODES}gone 192.0.2.19:7001@17001 slave,fail n1:7000 0 0 1 disconnected\n"


def survey(servers: Servers) -> Facts[Any, Any]:
    return collect_facts(REDIS_CLUSTER, servers.survey())


def list_faults(facts: Facts[Any, Any]) -> list[str]:
    return list(dict.fromkeys(finding.rule for finding in list_findings(RULES, facts) if finding.level != "advice"))


def list_critical(facts: Facts[Any, Any]) -> list[str]:
    return list(judge_reserve(facts, apply_rules(RULES, facts)).must_not_fail)


@pytest.mark.parametrize(
    ("nodes", "rules", "critical"),
    [
        (NODES, [], []),
        (FAILED_OVER, ["masters-on-one-machine"], ["n2"]),
        (NODES.replace("slave n3:7000", "slave n1:7000"), ["no-replica"], ["n3"]),
        (NODES.replace("slave n1:7000", "slave,nofailover n1:7000"), ["member-drained", "failover-off"], ["n1"]),
        (NODES.replace("0-5460", "0-5460 [7->-b]"), ["cluster-inconsistent"], ["n1", "n2", "n3"]),
        (WITH_FAILED, ["member-unknown", "failed-member"], []),
    ],
)
def test_a_checkup_judges_the_topology_without_asking_other_nodes(nodes: str, rules: Any, critical: Any) -> None:
    facts = survey(Servers(nodes))
    assert list_faults(facts) == rules
    assert list_critical(facts) == critical


def test_four_masters_on_three_machines_get_the_same_answer() -> None:
    run = make_run(instances=THREE_PORTS)
    with pytest.raises(RefusalError) as refusal:
        decide_files(run)
    servers = build_four_masters()
    for errors in (refusal.value.findings, judge_states(REDIS_CLUSTER, servers.read().states).errors):
        assert [(finding.name, finding.level) for finding in errors] == [("masters-on-one-machine:4-masters", "high")]
    assert list_critical(survey(servers)) == ["n1"]
    run.request = Request(consent("masters-on-one-machine:4-masters"))
    decide_files(run)


def test_four_masters_that_exist_do_not_keep_a_run_from_ending_an_outage() -> None:
    servers = build_four_masters()
    for server in servers.by_name.values():
        server.stop()
    verdict = decide(REDIS_CLUSTER, servers.read()).verdict
    assert "masters-on-one-machine:4-masters" in [finding.name for finding in verdict.warnings]


def test_only_verify_fails_for_masters_that_a_failover_has_moved() -> None:
    servers = Servers(FAILED_OVER)
    (error,) = judge_states(REDIS_CLUSTER, servers.read().states).errors
    assert (error.name, error.host) == ("masters-on-one-machine:n2", "n2")
    assert "CLUSTER FAILOVER to n" in error.remedy
    assert judge_states(REDIS_CLUSTER, servers.read(check_majority=False).states).errors == []


def test_a_declared_single_machine_is_medium() -> None:
    servers = Servers(machine="rack", anti_affinity="preferred")
    planned = decide_files(make_run(machine="rack", anti_affinity="preferred")).verdict
    for verdict in (planned, judge_states(REDIS_CLUSTER, servers.read().states)):
        levels = {finding.rule: finding.level for finding in verdict.findings if finding.level != "advice"}
        assert levels == {"masters-on-one-machine": "medium", "replica-beside-master": "medium"}


@pytest.mark.parametrize(
    ("by_hand", "errors"),
    [(True, set()), (False, {"member-stopped", "member-unreachable", "no-replica", "replicas-missing"})],
)
def test_a_stopped_replica_makes_the_host_of_its_master_critical(by_hand: bool, errors: set[str]) -> None:
    servers = Servers()
    servers["n2:7001"].stop(by_hand=by_hand)
    assert list_critical(survey(servers)) == ["n1"]
    verdict = judge_states(REDIS_CLUSTER, servers.read().states)
    assert {finding.rule for finding in verdict.errors} == errors
    assert [finding.member for finding in verdict.findings if finding.rule == "member-stopped"] == ["n2:7001"]


def test_a_difference_has_its_values_with_file_and_line() -> None:
    servers = Servers(
        n2={"instances": [{"port": 7000}, {"port": 7001, "config": {"cluster-allow-reads-when-down": True}}]}
    )
    servers["n3:7000"].values["cluster-node-timeout"] = "15000"
    texts = [format_evidence(entry) for entry in list_findings(RULES, survey(servers)) if entry.values]
    assert "n3:7000 has 15000 (CONFIG GET cluster-node-timeout), the 5 others have 5000" in texts[0]
    assert re.search(r"n2:7001 has yes \(/etc/steadfast-redis/7001.conf:\d+\), the 5 others have no", texts[1])


def test_a_replica_says_whose_it_is() -> None:
    assert [member.role for member in survey(Servers()).members[:2]] == [
        "master of 5461 slots",
        "replica of 192.0.2.3:7000",
    ]


def test_an_aof_that_was_switched_off_by_hand_fails_verify() -> None:
    servers = Servers()
    servers["n1:7000"].values["appendonly"] = "no"
    states = servers.read().states
    assert [finding.name for finding in judge_states(REDIS_CLUSTER, states).errors] == ["settings-not-saved:appendonly"]
    assert "Do not restart it" in states["n1"]["problems"][0]


def test_two_hosts_on_one_physical_machine_count_as_one() -> None:
    facts = survey(Servers())
    facts.machines["n2"]["physical_id"] = "n1"
    assert list_faults(facts) == ["masters-on-one-machine", "replica-beside-master", "one-machine"]


@pytest.mark.parametrize("silent", [[0], [3], range(6)])
def test_an_instance_whose_password_is_not_known_gives_no_finding(silent: list[int]) -> None:
    servers = Servers()
    for index in silent:
        vars(list(servers.by_name.values())[index]).update(error=CommandError("NOAUTH"), is_foreign=True, pid=9)
    facts = survey(servers)
    assert list_faults(facts) == []
    gaps = [gap.reason for gap in apply_rules(RULES, facts).not_checked if gap.hides_service]
    assert gaps == [f"{facts.members[index].label} cannot be asked" for index in silent]


def build(nodes: str = NODES) -> Facts[Any, Any]:
    return survey(Servers(nodes))


@pytest.mark.parametrize(
    ("line", "name", "running", "differs"),
    [
        ("maxmemory 64mb", "maxmemory", "67108864", False),
        ("maxmemory 64m", "maxmemory", "67108864", True),
        ("cluster-slave-no-failover YES", "cluster-replica-no-failover", "yes", False),
        ("", "cluster-replica-no-failover", "yes", True),
        ("save 900 1\nsave 300 10", "save", "900 1 300 10", False),
        ("appendfsync sometimes", "appendfsync", "everysec", True),
        ("", "save", "", True),
        ("notify-keyspace-events Ex", "notify-keyspace-events", "xE", False),
        ("requirepass hidden-1", "requirepass", "hidden-2", True),
    ],
)
def test_running_values_are_compared_with_the_file(line: str, name: str, running: str, differs: bool) -> None:
    unsaved = find_unsaved(list_written(parse_config(line)), {name: running})
    assert list(unsaved) == ([name] if differs else [])
    assert "hidden" not in str(unsaved)


def test_options_of_the_command_line_win_over_the_file(tmp_path: Path) -> None:
    (path := tmp_path / "redis.conf").write_text('port 1\nrequirepass "a b"\n')
    config = parse_command_line(["/usr/bin/env", "redis-server", str(path), "--port", "7000"])
    assert (config.get("port"), config.path) == ("7000", str(path))
    assert read_client_file(f"{path}#requirepass") == "a b"


@pytest.mark.parametrize(
    ("line", "unit", "text"),
    [
        ("", "", "no systemd unit"),
        ("dir /data/b", "a", "for it alone"),
        ("appendonly yes", "a", "old data"),
        ("tls-port 1", "a", "TLS"),
    ],
)
def test_what_cannot_be_taken_over_is_named(tmp_path: Path, line: str, unit: str, text: str) -> None:
    for name in "ab":
        (tmp_path / name).mkdir()
    configs = (parse_config(lines.replace("/data", str(tmp_path))) for lines in (f"dir /data/a\n{line}", "dir /data/b"))
    instance, other = (FoundInstance(config, 7000, unit, account=find_account(os.getuid())) for config in configs)
    instance.neighbours = [other]
    (obstacle,) = find_obstacles(Mock(), instance, ServerSettings({}, {"appendonly": "no"}, ["user default"]))
    assert text in obstacle


def build_exports(cluster: Facts[Any, Any], password: str = "hidden") -> dict[str, Any]:
    values = {**DEFAULTS, "bind": "*", "protected-mode": "no", "appendfsync": "no", "dir": "/data/a", "save": ""}
    export = {
        "obstacles": [],
        "new_dir": "",
        "unit_settings": [],
        "config": "port 1\nrequirepass hidden\nrename-command KEYS hidden-keys\nhz 10\nhz 20",
        "values": {**values, "logfile": "/log", "pidfile": "", "unixsocket": "", "masteruser": ""},
        "users": [f"user default on #{hash_password(password)} ~* +@all", "user shop on #hidden-hash ~cart:* +get"],
        "password": password,
        "binary": "/usr/bin/redis-server",
        "user": "redis",
        "unit": {"LimitNOFILE": "10000", "MemoryMax": "infinity"},
    }
    return {member.label: export for member in cluster.members}


def test_an_adoption_declares_what_runs_and_has_no_secret() -> None:
    adoption = adopt_cluster(build(), build_exports(build()))
    assert adoption.variables["redis_cluster_config"] == {
        "rename-command": ["{{ vault_redis_cluster_rename_command_keys }}"],
        "hz": 20,
        "shutdown-on-sigterm": "save",
    }
    assert adoption.host_variables["n2"] == {"redis_cluster_address": "192.0.2.2"}
    assert "~cart:* +get" in str(adoption.variables["redis_cluster_users"])
    assert "logfile /log is not kept" in str(adoption.notes)
    assert "hidden" not in str((adoption.variables, adoption.notes))


@pytest.mark.parametrize(
    ("read", "password", "text"),
    [
        (build, "", "the user default"),
        (lambda: collect_facts(REDIS_CLUSTER, EXAMPLES["next-start-fails"](Path()).cluster.states), "a", "no way back"),
        (lambda: build(WITH_FAILED), "a", "192.0.2.19"),
    ],
)
def test_an_adoption_is_refused(read: Any, password: str, text: str) -> None:
    cluster = read()
    with pytest.raises(ValidationError, match=text):
        adopt_cluster(cluster, build_exports(cluster, password))


def test_a_cluster_without_a_password_keeps_its_clients() -> None:
    exports = build_exports(build(), "")
    exports["n1:7000"].update(users=["user default on nopass ~* +@all"], binary="/home/ann/redis-server", unit={})
    variables = adopt_cluster(build(), exports).variables
    assert variables["redis_cluster_password_enabled"] is False
    assert variables["redis_cluster_unit_extra"] == "ProtectHome=false"


def test_without_config_and_acl_the_files_count() -> None:
    info = {"aof_enabled": "1", "maxmemory": "0", "maxmemory_policy": "noeviction"}
    config = parse_config('save 1 1\nsave ""\nsave 2 2\nsave 3 3\nuser shop reset on >hidden +get')
    settings = complete_settings(ServerSettings(info, {}, []), config, "")
    assert (settings.values["save"], settings.values["appendonly"]) == ("2 2 3 3", "yes")
    assert settings.users == ["user default on nopass ~* &* +@all", f"user shop on #{hash_password('hidden')} +get"]


def test_an_adoption_names_the_consent_for_a_socket_and_the_lost_unit_settings() -> None:
    exports = build_exports(build())
    exports["n1:7000"]["values"]["unixsocket"] = "/run/a"
    exports["n1:7000"]["unit_settings"] = ["User", "Nice", "ExecStartPost"]
    notes = str(adopt_cluster(build(), exports).notes)
    assert "socket-removed" in notes
    assert "ExecStartPost, Nice" in notes


def test_a_refusal_names_the_values_that_differ() -> None:
    exports = build_exports(build())
    exports["n1:7001"] = {**exports["n1:7001"], "user": "ann"}
    with pytest.raises(ValidationError, match="'ann' and 'redis'"):
        adopt_cluster(build(), exports)


def test_only_what_the_owner_has_changed_in_a_unit_is_listed() -> None:
    package = "[Service]\nUMask=007\nPrivateTmp=true\n"
    assert list_changed_settings(package, package) == []
    assert list_changed_settings(f"{package}# drop-in\nUMask=077\nNice=1", package) == ["UMask", "Nice"]


def test_what_is_adopted_reads_well_and_passes_the_role() -> None:
    facts = build()
    exports = build_exports(facts, "a long password, 1234")
    for label, export in exports.items():
        priority = "slave-priority" if label.startswith("n1") else "replica-priority"
        values = {**export["values"], "maxmemory": str(512 << 20), "replica-priority": "50", "appendonly": "yes"}
        values["cluster-node-timeout"] = "15000" if label == "n2:7001" else "5000"
        exports[label] = {**export, "values": values, "config": f"maxmemory 512mb\n{priority} 50\ntcp-backlog 511"}
    adoption = adopt_cluster(facts, exports)
    variables = {name.removeprefix("redis_cluster_"): value for name, value in adoption.variables.items()}
    assert variables["instances"] == [{"port": 7000}, {"port": 7001}]
    assert variables["config"] == {"replica-priority": 50}
    assert (variables["maxmemory"], variables["node_timeout"]) == ("512mb", 5000)
    assert {"binary", "service_user", "masters", "replace_config"}.isdisjoint(variables)
    assert "redis_cluster_protected_mode" in adoption.comments
    assert list(adoption.secrets) == ["vault_redis_cluster_password", "vault_redis_cluster_shop_password_hash"]
    verdict = decide_files(make_run(**{**variables, "password": "a long password, 1234", "users": []})).verdict
    assert {finding.level for finding in verdict.findings} == {"advice"}


def test_an_adoption_accepts_the_shape_that_it_declares() -> None:
    facts = survey(build_four_masters())
    assert list(adopt_cluster(facts, build_exports(facts)).accepted) == ["masters-on-one-machine:4-masters"]
