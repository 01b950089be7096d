# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Redis Cluster that was built by hand is checked, drilled, adopted and given back. The tests run in order."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from steadfast_estates import SECRET_MARK, Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb, watch_clients

PASSWORD = f"{SECRET_MARK}jijiji1"
#: Containers have the kernel settings of their host.
OF_KERNEL = set() if Path("/proc/sys/vm/overcommit_memory").read_text("ascii") == "1\n" else {"overcommit-off"}
TRUE_FINDINGS = {"bus-open", "no-backup", "writes-without-replica", *OF_KERNEL}
PROBE = {
    "name": "keys",
    "kind": "redis",
    "target": "{{ hostvars.db1.lab_addresses.service }}",
    "port": 7000,
    "seeds": ["{{ hostvars.db2.lab_addresses.service }}:7000", "{{ hostvars.db3.lab_addresses.service }}:7000"],
    "password_file": "/root/password",
    "interval_ms": 50,
    "timeout_ms": 10000,
}
#: those of the verb move
BUDGETS = {"keys": {"longest_outage_ms": 2500, "errors": 0, "lost_writes": 0, "blind_ms": 5000}}


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Estate("redis_cluster")) as opened:
        yield opened


def shell(estate: Estate, node: str, command: str) -> str:
    return estate.lab.execute(node, "bash", "-c", f"export REDISCLI_AUTH={PASSWORD}; {command}")[1].strip()


def describe_nodes(estate: Estate) -> list[str]:
    command = (
        "find /usr/local/redis_cluster /etc/systemd/system -path '*redis*' -printf '%p %u %m %s\\n' | sort;"
        "ls -I dump.rdb /var/lib/redis/*; dpkg-query -W 'redis*'; systemctl is-active redis_7000 redis_7001;"
        "for port in 7000 7001; do redis-cli -p $port cluster myid; done"
    )
    return [shell(estate, node, command) for node in estate.nodes]


def test_the_healthy_twin_has_only_true_findings(estate: Estate) -> None:
    assert set(run_checkup(estate)) == {*TRUE_FINDINGS, "replica-migration-on"}


def test_verify_and_backup_need_no_variables(estate: Estate) -> None:
    assert "16384 slots" in run_verb(estate, "verify", target="all")
    run_verb(estate, "backup", target="all", ha_backup="backup")
    assert len(list((estate.directory / "backup").glob("*/*.rdb"))) == 3
    assert "steadfast.ha.adopt" in run_verb(estate, "", fails=True, target="all", redis_cluster_group="all")


def test_one_address_is_enough_for_the_module(estate: Estate) -> None:
    arguments = {"nodes": [{"host": "127.0.0.1", "port": 7000}], "password": PASSWORD, "fail_on_problems": True}
    tasks = [{"steadfast.ha.redis_cluster_info": arguments}]
    (estate.directory / "info.yml").write_text(json.dumps([{"hosts": "db1", "gather_facts": False, "tasks": tasks}]))
    assert '"slots_covered": 16384' in estate.check_playbook("info.yml", "-v")


def test_a_drill_needs_no_variables(estate: Estate) -> None:
    output = estate.check_playbook(
        "steadfast.ha.drill", "-e", "ha_system=redis_cluster target=all drill_confirm=yes drill_fault=service_stop"
    )
    assert "PASS" in output
    assert SECRET_MARK not in output


def test_it_is_adopted_and_given_back(estate: Estate) -> None:
    before = describe_nodes(estate)
    target = estate.adopt()
    first_run = estate.read_first_run()
    output = " ".join(run_verb(estate, "", "--check", "--diff", target=target, **first_run).split())
    for text in ("take over from redis_7000.service", "logfile changes from", "has 11 characters"):
        assert text in output
    assert SECRET_MARK not in output
    assert describe_nodes(estate) == before

    shell(estate, "client", f"echo {PASSWORD} > /root/password")
    with watch_clients(estate, "Adoption", [PROBE], BUDGETS):
        run_verb(estate, "", target=target, **first_run)
    assert shell(estate, "db2", "systemctl start redis_7000; systemctl is-active redis_7000") == "inactive"
    assert shell(estate, "db2", "redis-cli -p 7000 config get dir").split() == ["dir", "/var/lib/redis/7000"]
    assert not has_changed(run_verb(estate, "", target=target))
    assert set(run_checkup(estate)) == TRUE_FINDINGS

    shell(estate, "db1", "redis-cli -c -p 7000 set cart:201 item-201")
    # The record on the nodes decides, also without the adopted variables.
    estate.forget_adoption()
    run_verb(
        estate, "uninstall", target="all", redis_cluster_group="all", ha_confirm=True, ha_delete_data="redis_cluster"
    )
    run_verb(estate, "verify", target="all")
    assert describe_nodes(estate) == before
    assert shell(estate, "db1", "seq -f 'get cart:%g' 201 | redis-cli -c -p 7000 | grep -c item-") == "201"


def test_each_planted_fault_is_found(estate: Estate) -> None:
    estate.run_script("plant.sh")
    planted = {
        "replica-beside-master": "db1:7000",
        "masterauth-wrong": "db2:7000 CONFIG GET masterauth",
        "failover-off": "db3:7001 CONFIG GET cluster-replica-no-failover",
        "replica-smaller": "db2:7001 /usr/local/redis_cluster/7001/redis.conf:12",
        "members-differ": "maxmemory-policy",
        "no-persistence": "db1:7000 /usr/local/redis_cluster/7000/redis.conf:12",
        "restarts-without-data": "redis_7000.service has Restart=on-failure",
        "settings-not-saved": "db3:7000 /usr/local/redis_cluster/7000/redis.conf:10 requirepass",
        "no-start-at-boot": "redis_7001",
    }
    findings = run_checkup(estate)
    assert set(findings) == {*TRUE_FINDINGS, "replica-migration-on", *planted}
    assert {rule: findings[rule] for rule, text in planted.items() if text not in findings[rule]} == {}


def test_instances_are_found_that_are_stopped_or_have_no_unit(estate: Estate) -> None:
    shell(estate, "db2", "systemctl stop redis_7001; redis-server /usr/local/redis_cluster/7001/redis.conf")
    shell(estate, "db3", "systemctl stop redis_7001")
    findings = run_checkup(estate)
    assert "7001/redis.conf:12" in findings["replica-smaller"]
    assert findings["member-stopped"].startswith("db3")
