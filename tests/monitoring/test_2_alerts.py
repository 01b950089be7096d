# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The alerts and the dashboard, with Debian's Prometheus and node_exporter."""

from __future__ import annotations

import json
import re
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from steadfast_matrix.load import choose_client, run_client
from steadfast_verbs import run_verb

from tests.monitoring.cluster import IS_QUICK, MonitoredExample, wait_for
from tests.monitoring.losses import POWER, Loss

#: It differs from that of the last run, whose lab may have been kept.
_LIMIT = 5000 + int(time.time()) % 4000
#: a change that reloads or restarts each member
_CHANGES = {
    "keepalived": {"keepalived_unit_extra": f"LimitNOFILE={_LIMIT}"},
    "heartbeat": {"heartbeat_unit_extra": f"LimitNOFILE={_LIMIT}"},
    "pacemaker": {"pacemaker_environment": {"PCMK_logpriority": "info"}},
    "redis_cluster": {"redis_cluster_unit_extra": f"LimitNPROC={_LIMIT}"},
    "tomcat": {"tomcat_unit_extra": f"LimitNPROC={_LIMIT}"},
    "elasticsearch": {"elasticsearch_limit_nproc": _LIMIT},
}
#: in which each node is read, scraped and judged once more
_ROUND_S = 20 if IS_QUICK else 100


def list_names(example: MonitoredExample, *states: str) -> set[str]:
    alerts = example.list_alerts(*states)
    return {alert["labels"]["alertname"] for alert in alerts if alert["labels"]["system"] == example.system}


def list_fired(example: MonitoredExample, since: float) -> list[object]:
    seconds = round(time.time() - since)
    return [entry["metric"] for entry in example.query(f'max_over_time(ALERTS{{alertstate="firing"}}[{seconds}s])')]


def test_a_lost_standby_fires_and_its_repair_ends_that(example: MonitoredExample, loss: Loss) -> None:
    nodes = loss.choose_nodes(example)
    started = time.time()
    for node in nodes:
        example.lab.power_off(node) if loss.start == POWER else example.run(node, loss.start)
    try:
        with ThreadPoolExecutor() as pool:
            verification = pool.submit(example.verify)
            wait_for(lambda: "SteadfastNoStandby" in list_names(example, "firing"), "the alert")
            fired_s = time.time() - started
        alerts = example.list_alerts("firing")
    finally:
        print(example.describe_nodes())
        for node in nodes:
            example.lab.power_on(node) if loss.repair == POWER else example.run(node, loss.repair)
    ended_s = example.wait_until_calm()
    print(f"fired after {fired_s:.0f} s, ended after {ended_s:.0f} s")
    assert fired_s < 300
    assert verification.result(), "verify has to fail, too"
    for alert in alerts:
        print(alert["labels"]["alertname"], alert["annotations"])
        assert alert["labels"]["alertname"] not in ("SteadfastNotServed", "SteadfastTwoHolders")
        assert alert["labels"]["node"] in example.nodes
        assert all(alert["labels"][key] in alert["annotations"]["summary"] for key in ("cluster", "node"))
        assert alert["annotations"]["remedy"]


def test_a_rolling_change_under_load_fires_nothing(example: MonitoredExample) -> None:
    started = time.time()
    program, settings = choose_client(example)
    # The Redis of the lab has little memory.
    with run_client(example, program, {**settings, "keys": 1000}) as load:
        output = run_verb(example, "", **_CHANGES[example.system])
    example.keep_variables(_CHANGES[example.system])
    time.sleep(_ROUND_S)
    example.wait_until_calm()
    assert re.search(r"(?m)^\S.* (restart|reload)", output)
    assert load["answers"]
    assert list_fired(example, started) == []


def test_a_drain_only_waits_for_its_hour(example: MonitoredExample) -> None:
    started = time.time()
    node = example.nodes[0]
    run_verb(example, "drain", ha_node=node)
    try:
        wait_for(lambda: not example.query("steadfast:cluster_changing"), "the end of the run")
        time.sleep(_ROUND_S)
        print(example.describe_nodes())
        assert list_names(example, "pending", "firing") == {"SteadfastNodeDrained"}
    finally:
        run_verb(example, "undrain", ha_node=node)
    example.wait_until_calm()
    assert list_fired(example, started) == []


@pytest.mark.only_for("keepalived")
def test_maintain_fires_nothing(example: MonitoredExample) -> None:
    started = time.time()
    boot_id = example.run(example.nodes[0], "cat /proc/sys/kernel/random/boot_id")
    run_verb(example, "maintain", maintain_reboot=True)
    time.sleep(_ROUND_S)
    example.wait_until_calm()
    assert example.run(example.nodes[0], "cat /proc/sys/kernel/random/boot_id") != boot_id
    assert list_fired(example, started) == []


@pytest.mark.only_for("keepalived")
def test_two_holders_and_none_fire(example: MonitoredExample) -> None:
    example.lab.partition(example.nodes[:1], example.nodes[1:])
    try:
        wait_for(lambda: "SteadfastTwoHolders" in list_names(example, "firing"), "the alert")
    finally:
        example.lab.heal()
    for node in example.nodes:
        example.run(node, "systemctl stop nginx")
    try:
        wait_for(lambda: "SteadfastNotServed" in list_names(example, "firing"), "the alert")
        assert "SteadfastTwoHolders" not in list_names(example, "firing")
    finally:
        for node in example.nodes:
            example.run(node, "systemctl start nginx")


@pytest.mark.only_for("keepalived", "tomcat")
def test_a_drill_is_reported_and_fires_nothing(example: MonitoredExample) -> None:
    started = time.time()
    series = [{"fault": "service_stop", "target": "holder"}, {"fault": "service_start", "target": "last"}]
    variables = {"ha_system": "keepalived", "drill_confirm": True, "drill_series": series}
    example.check_playbook("steadfast.ha.drill", "-e", json.dumps(variables))
    passed = f"steadfast_drill_passed == 1 and steadfast_drill_passed_timestamp_seconds > {started}"
    wait_for(lambda: len(example.query(passed)) == 2, "the result of the drill")
    assert list_fired(example, started) == []


def test_no_query_of_the_dashboard_is_empty(example: MonitoredExample) -> None:
    """A cluster without any finding has no row in that table. So this looks at the time with the faults, too."""
    dashboard = json.loads((example.collection / "examples" / "grafana" / "steadfast.json").read_text(encoding="utf-8"))
    queries = [target["expr"] for panel in dashboard["panels"] for target in panel["targets"]]
    period = {"start": time.time() - 3600, "end": time.time(), "step": 10}
    results = {
        query: example.ask_prometheus("query_range", query=re.sub(r"\$\w+", ".*", query), **period)["result"]
        for query in queries
    }
    assert len(results) > 5
    assert [query for query, result in results.items() if not result] == []
    assert example.query("node_textfile_scrape_error == 1") == []
