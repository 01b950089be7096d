# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command on the nodes of a healthy cluster."""

from __future__ import annotations

import json
import re
import time

import pytest
from steadfast_verbs import has_changed, run_verb

from tests.monitoring.cluster import MonitoredExample, wait_for

_INTERVAL_S = 60
_AS_NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
_SECRETS = (
    "cat /etc/steadfast-redis/password; sed -n 's/^[0-9] sha[0-9]* //p' /etc/ha.d/authkeys; "
    'grep -o \'"password": "[^"]*\' /etc/steadfast-elasticsearch/secrets.json | cut -c 14-; '
    "sed -n 's/.*[.]secret=//p' /etc/*/workers.properties /etc/*/*/workers.properties"
)
_MAIN_PIDS = "systemctl show -p MainPID keepalived heartbeat pacemaker corosync elasticsearch apache2 'steadfast-*@*'"


def test_each_node_is_ready_and_one_serves(example: MonitoredExample) -> None:
    print(example.describe_nodes())
    clusters = []
    for node, (code, text) in example.ask_nodes().items():
        assert (code, text.split()[:3]) in [(0, ["STEADFAST", "OK", "-"]), (1, ["STEADFAST", "WARNING", "-"])]
        result = json.loads(example.lab.execute(node, "steadfast-health", "--json")[1])
        assert result["format"] == 1
        clusters += result["clusters"]
    assert {cluster["system"] for cluster in clusters} == set(example.systems)
    assert all(cluster["verdict"]["is_ready"] for cluster in clusters)
    assert any(cluster["verdict"]["serves"] for cluster in clusters)


def test_it_warns_of_nothing_that_verify_does_not(example: MonitoredExample) -> None:
    verified = "".join(example.check_playbook(f"steadfast.ha.{system}_verify") for system in example.systems)
    rules = set(re.findall(r"\[(?:high|medium): ([\w-]+)", example.describe_nodes()))
    assert [rule for rule in rules if rule not in re.sub(r"-\s+", "-", verified)] == []


def test_any_user_reads_the_last_result_and_can_do_no_more(example: MonitoredExample) -> None:
    node = example.nodes[-1]
    code, text = example.lab.execute(node, *_AS_NOBODY, "steadfast-health")
    assert code in (0, 1)
    assert node in text
    for script in (
        "steadfast-health --write",
        "systemctl --no-ask-password start steadfast-health.service",
        "touch /run/steadfast-health/result.json",
        "touch /run/steadfast-health/new",
        "touch /usr/local/bin/steadfast-health",
        "ls /etc/steadfast/health",
    ):
        assert example.lab.execute(node, *_AS_NOBODY, "sh", "-c", script)[0], script


def test_it_is_cheap_and_silent_and_shows_no_secret(example: MonitoredExample) -> None:
    for node in (example.nodes[0], example.nodes[-1]):
        example.run(node, "systemctl start steadfast-health")
        cursor = example.run(node, "journalctl --lines=1 --output=cat --show-cursor").split("cursor: ")[-1].strip()
        example.run(node, "systemctl start steadfast-health; systemctl start steadfast-health")
        seconds = []
        for _run in range(3):
            times = example.run(node, "bash -c 'TIMEFORMAT=\"%U %S\"; time steadfast-health --write'")
            seconds.append(sum(map(float, times.split())))
        print(f"{node}: a run takes {sorted(seconds)[1]:.2f} s of a processor")
        lines = example.run(node, f"journalctl --quiet --after-cursor='{cursor}'").splitlines()
        # Pacemaker sees the load of the lab's host, and the demo application logs each request for its page.
        assert [line for line in lines if not re.search("High CPU load|call test.jsp", line)] == []
        assert sorted(seconds)[1] <= 0.01 * _INTERVAL_S
        shown = example.run(node, "cat /run/steadfast-health/result.json /var/lib/prometheus/node-exporter/stead*")
        assert [
            secret for secret in example.lab.execute(node, "sh", "-c", _SECRETS)[1].split() if secret in shown
        ] == []


def test_a_second_run_changes_nothing(example: MonitoredExample) -> None:
    assert not has_changed(run_verb(example, ""))


@pytest.mark.only_for("keepalived")
def test_a_run_installs_it_again_and_restarts_nothing(example: MonitoredExample) -> None:
    """Then the node is like one of version 3.0.0."""
    node = example.nodes[0]
    pids = example.run(node, _MAIN_PIDS)
    example.run(
        node,
        "systemctl disable --now steadfast-health.timer; systemctl stop steadfast-health; "
        "rm -r /usr/local/bin/steadfast-health /etc/steadfast/health /var/lib/steadfast-health /run/steadfast-health "
        "/etc/systemd/system/steadfast-health.service /etc/systemd/system/steadfast-health.timer",
    )
    planned = run_verb(example, "", "--check")
    assert has_changed(planned)
    assert "install steadfast-health" in planned
    assert example.lab.execute(node, "test", "-e", "/usr/local/bin/steadfast-health")[0]
    assert has_changed(run_verb(example, ""))
    assert not has_changed(run_verb(example, ""))
    assert example.run(node, _MAIN_PIDS) == pids
    wait_for(lambda: example.lab.execute(node, "steadfast-health", "--last")[0] < 2, "a new result")


@pytest.mark.only_for("keepalived")
def test_an_exporter_reads_the_status_files_of_keepalived(example: MonitoredExample) -> None:
    """In place of an exporter, a unit that has the drop-in of the page, and does what exporters do."""
    node = example.nodes[0]
    unit = "/etc/systemd/system/exporter.service"
    drop_in = (example.collection / "examples" / "prometheus" / "keepalived-exporter.conf").read_text(encoding="utf-8")
    example.write_file(node, unit, "[Service]\nExecStart=/bin/sleep infinity\n")
    example.write_file(node, f"{unit}.d/keepalived.conf", drop_in)
    example.run(node, "systemctl daemon-reload && systemctl start exporter")
    inside = "nsenter --mount --target $(systemctl show -p MainPID --value exporter)"
    for unit in ("exporter", "keepalived", "exporter"):
        example.run(node, f"systemctl restart {unit}")
        time.sleep(2)
        example.run(node, f"{inside} rm -f /tmp/keepalived.data; kill -USR1 $(cat /run/keepalived.pid); sleep 1")
        assert "VRRP Instance = web" in example.run(node, f"{inside} cat /tmp/keepalived.data")
    paths = example.run(node, "find /tmp -name keepalived.data").split()
    assert len(paths) == 1
    for script in (f"cat {paths[0]}", f"touch {paths[0]}.new"):
        assert example.lab.execute(node, *_AS_NOBODY, "sh", "-c", script)[0], script
    example.run(node, "systemctl stop exporter")
