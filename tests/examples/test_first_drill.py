# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of each page, followed by the one command for a drill, ends in PASS and leaves nothing behind."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import time

import pytest
from steadfast_examples import ROOT
from steadfast_user import OPERATOR_UID, UserExample
from steadfast_verbs import has_changed

pytestmark = pytest.mark.logged

COMMAND = ("steadfast.ha.drill", "-e", "drill_confirm=yes")
#: These have a health check, so the drill also stops and freezes their service.
VIP_EXAMPLES = ("heartbeat", "keepalived", "pacemaker")
LEFTOVERS = "ls -d /run/steadfast-fault /var/lib/steadfast-drill 2>/dev/null; nft list tables | grep steadfast_fault"
#: TCP keepalive counts from the last packet. By chance, that came up to transport.tcp.keep_idle before the cut.
KEEP_IDLE_US = 2_000_000


def list_leftovers(example: UserExample) -> list[str]:
    lab = example.lab
    on_nodes = [line for node in lab.state.nodes for line in lab.execute(node, "sh", "-c", LEFTOVERS)[1].splitlines()]
    return [*on_nodes, *list_files_on_controller(example)]


def list_files_on_controller(example: UserExample) -> list[str]:
    return [str(path) for path in example.directory.glob(f"var-tmp/steadfast-drill-{OPERATOR_UID}/*")]


def test_the_drill_passes(example: UserExample) -> None:
    assert " ".join(COMMAND) in (ROOT / "README.md").read_text(encoding="utf-8")
    # tests/workloads has the drill of Tomcats together with their VIP.
    output = example.check_playbook(*COMMAND, *(["-e", "ha_system=tomcat"] if example.system == "tomcat" else []))
    report = json.loads((example.directory / "build/drill/report.json").read_text(encoding="utf-8"))
    assert [run["verdict"] for run in report["runs"]] == ["pass"] * (7 if example.name in VIP_EXAMPLES else 5)
    assert len(output.splitlines()) <= 60 * len(re.findall(r"(?m)^[A-Z]+  .*: ", output.partition("Run each drill")[2]))
    assert list_leftovers(example) == []
    assert not has_changed(example.check_playbook(f"steadfast.ha.{example.system}_verify"))

    (loss,) = [run for run in report["runs"] if run["fault"]["kind"] == "isolate"]
    longest = max((row for row in loss["verdicts"] if row["measure"] == "outage_us"), key=lambda row: row["value"])
    worst_us = longest["value"] + (KEEP_IDLE_US if example.system == "elasticsearch" else 0)
    assert 2 * worst_us > longest["budget"], "a failover that takes twice as long has to fail"


@pytest.mark.only_for("readme")
@pytest.mark.parametrize(
    ("slip", "message"),
    [
        pytest.param("--limit=heartbeat", "Remove --limit", id="limit"),
        pytest.param("--extra-vars=dril_fault=reboot", "did you mean drill_fault", id="misspelt"),
        pytest.param("--extra-vars=drill_target=web2", "no effect without drill_fault", id="no_fault"),
        pytest.param("--extra-vars=ha_client_ports=80", "ha_client_ports: write a list", id="no_list"),
    ],
)
def test_a_slip_is_refused(example: UserExample, slip: str, message: str) -> None:
    code, output = example.run_playbook(*COMMAND, slip)
    assert code
    assert message in output


@pytest.mark.only_for("readme")
def test_a_standby_without_its_web_server_is_refused(example: UserExample) -> None:
    example.lab.execute("web2", "systemctl", "stop", "nginx")
    try:
        assert "Port 80 is open on web1, but not on web2" in " ".join(example.run_playbook(*COMMAND)[1].split())
    finally:
        example.lab.execute("web2", "systemctl", "start", "nginx")


@pytest.mark.only_for("readme")
def test_a_killed_web_server_is_started_again(example: UserExample) -> None:
    series = [{"fault": "process_kill", "options": {"unit": "nginx.service", "processes": "all"}}]
    variables = {"drill_series": series, "drill_report_dir": "build/killed"}
    assert "The drill started it" in " ".join(example.run_playbook(*COMMAND, "-e", json.dumps(variables))[1].split())
    assert example.lab.execute("web1", "systemctl", "is-active", "nginx")[0] == 0


@pytest.mark.only_for("heartbeat", "pacemaker")
def test_a_service_that_cannot_start_moves_and_the_cluster_forgets_that(example: UserExample) -> None:
    broken = {"fault": "service_stop", "options": {"unit": "nginx.service", "broken": True}}
    # A start that fails takes longer than the restart for which the budget is derived.
    series = [{**broken, "budgets": {"*": 60000}}, {"fault": "heal", "target": "last"}]
    example.check_playbook(*COMMAND, "-e", json.dumps({"drill_series": series, "drill_report_dir": "build/broken"}))
    assert [example.lab.execute(node, "systemctl", "is-active", "nginx")[0] for node in example.nodes].count(0) == 1
    example.check_playbook(f"steadfast.ha.{example.system}_verify")


@pytest.mark.only_for("pacemaker")
def test_a_service_that_the_cluster_does_not_restart_is_started_by_the_drill(example: UserExample) -> None:
    manage = ("web1", "crm_resource", "--resource=web-server", "--meta", "--set-parameter=is-managed", "-v")
    assert example.lab.execute(*manage, "false")[0] == 0
    try:
        series = [{"fault": "service_stop", "options": {"unit": "nginx.service"}, "budgets": {"*": 1000}}]
        variables = {"drill_series": series, "drill_timeout_seconds": 15, "drill_report_dir": "build/unmanaged"}
        assert "stops nginx.service" in example.run_playbook(*COMMAND, "-e", json.dumps(variables))[1]
        assert [example.lab.execute(node, "systemctl", "is-active", "nginx")[0] for node in example.nodes].count(0) == 1
    finally:
        example.lab.execute(*manage, "true")
        # Pacemaker recovers the resource now. The next test must not break nginx in the middle of that.
        example.lab.execute("web1", "crm_resource", "--wait")
        example.check_playbook("steadfast.ha.pacemaker_cleanup")


@pytest.mark.only_for("heartbeat", "pacemaker")
def test_verify_finds_that_no_standby_could_start_the_service(example: UserExample) -> None:
    path = "/etc/nginx/conf.d/broken.conf"
    try:
        for node in example.nodes:
            example.lab.execute(node, "sh", "-c", f"echo 'garbage;' >{path}")
        code, output = example.run_playbook(f"steadfast.ha.{example.system}_verify")
    finally:
        for node in example.nodes:
            example.lab.execute(node, "rm", path)
    assert code
    assert re.search(r"nginx would not start in a takeover.*garbage", " ".join(output.split()))


@pytest.mark.only_for("heartbeat", "pacemaker")
def test_verify_finds_that_another_program_has_the_port_on_each_standby(example: UserExample) -> None:
    standbys = [node for node in example.nodes if example.lab.execute(node, "systemctl", "is-active", "nginx")[0]]
    try:
        for node in standbys:
            example.lab.execute(node, "systemd-run", "--unit=other", "systemd-socket-activate", "-al", "80", "true")
        code, output = example.run_playbook(f"steadfast.ha.{example.system}_verify")
    finally:
        for node in standbys:
            example.lab.execute(node, "systemctl", "stop", "other")
    assert code
    assert "would not start in a takeover: other listens on 80" in " ".join(output.split())


@pytest.mark.only_for("redis_cluster")
@pytest.mark.parametrize(
    ("port", "message"), [(17000, "no new connection reaches"), (7000, "its peers reach it")], ids=["bus", "clients"]
)
def test_verify_finds_a_firewall_that_keeps_only_old_connections(example: UserExample, port: int, message: str) -> None:
    rules = (
        "add table inet new_only; add chain inet new_only early { type filter hook prerouting priority 0; }; "
        f"add rule inet new_only early iifname != lo tcp dport {port}-{port + 1} tcp flags syn / syn,ack drop"
    )
    assert example.lab.execute("db1", "nft", rules)[0] == 0
    try:
        code, output = example.run_playbook("steadfast.ha.redis_cluster_verify", "-e", "cluster_wait=1")
    finally:
        example.lab.execute("db1", "nft", "delete table inet new_only")
    assert code
    assert re.search(f"{message}.*firewall of db1", " ".join(output.split()))


@pytest.mark.only_for("redis_cluster")
def test_verify_finds_an_aof_that_was_switched_off_and_its_advice_helps(example: UserExample) -> None:
    client = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli -s /run/steadfast-redis/7000/socket"
    example.lab.execute("db1", "sh", "-c", f"{client} config set appendonly no")
    code, output = example.run_playbook("steadfast.ha.redis_cluster_verify")
    assert code
    assert "appendonly is 'no'" in " ".join(output.split())
    example.check_playbook("steadfast.ha.redis_cluster")
    assert "yes" in example.lab.execute("db1", "sh", "-c", f"{client} config get appendonly")[1]


def interrupt_drill(example: UserExample, variables: dict[str, object], words: str) -> None:
    """Press Ctrl-C when the drill has printed these words."""
    with example.start_playbook(*COMMAND, "-e", json.dumps(variables)) as process:
        assert process.stdout
        next(line for line in process.stdout if words in line)
        os.killpg(process.pid, signal.SIGINT)
        try:
            process.communicate(timeout=5)
        except subprocess.TimeoutExpired:
            # ansible-core 2.19 can hang if the signal comes while a worker prints.
            os.killpg(process.pid, signal.SIGKILL)
    assert list_files_on_controller(example)


def wait_until_healed(example: UserExample) -> None:
    deadline = time.monotonic() + 600
    while list_leftovers(example):
        assert time.monotonic() < deadline
        time.sleep(2)
    example.check_playbook(f"steadfast.ha.{example.system}_verify")


@pytest.mark.only_for("readme")
def test_an_interrupted_drill_heals_the_cluster_and_leaves_no_files(example: UserExample) -> None:
    interrupt_drill(example, {"drill_fault": "isolate", "drill_timeout_seconds": 10}, "cuts the node off")
    assert "an earlier drill is in force on web1" in " ".join(example.run_playbook(*COMMAND)[1].split())
    wait_until_healed(example)


@pytest.mark.only_for("heartbeat", "pacemaker")
def test_after_an_interrupted_drill_the_cluster_forgets_the_failure_of_its_service(example: UserExample) -> None:
    series = [{"fault": "service_stop", "options": {"unit": "nginx.service", "broken": True}}]
    interrupt_drill(example, {"drill_series": series, "drill_timeout_seconds": 10}, "stops nginx.service")
    wait_until_healed(example)
    assert [example.lab.execute(node, "systemctl", "is-active", "nginx")[0] for node in example.nodes].count(0) == 1
