# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each alert of steadfast-alerts.yml, by ``promtool test rules``. The samples come from the command's own output."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple, Optional

import pytest
import yaml
from health_results import build_cluster, build_finding
from module_utils.health import layout
from module_utils.health.metrics import HELP, format_metrics
from module_utils.health.result import ClusterResult

pytestmark = pytest.mark.programs

EXAMPLES = Path(__file__).resolve().parents[3] / "examples"
RULES = EXAMPLES / "prometheus" / "steadfast-alerts.yml"
DAY = 86400
#: All faults begin in this minute.
START = 10
#: minute -> what a node writes then. None: it is down. A number: its file still has the time of that minute.
History = Callable[[int], "Optional[ClusterResult | int]"]


class Case(NamedTuple):
    """Two nodes, of which web1 is the holder unless it says otherwise."""

    web1: History
    web2: History
    #: minutes after START -> the alerts that fire, as ``NAME NODE``
    firing: Mapping[int, Sequence[str]]
    survives: int = 0


def holder(**fields: Any) -> ClusterResult:
    return build_cluster("web1", **{"serves": True, "is_held": True, **fields})


def standby(**fields: Any) -> ClusterResult:
    return build_cluster("web2", **fields)


def steady(result: ClusterResult) -> History:
    return lambda _minute: result


def fails(before: ClusterResult, during: Optional[ClusterResult | int], minutes: int = 6) -> History:
    return lambda minute: during if START <= minute < START + minutes else before


HOLDER = steady(holder())
STANDBY = steady(standby())
NOT_READY = standby(is_ready=False)
LOST_HOLDER = holder(serves=False, is_held=False, is_ready=False)
CHANGING = fails(holder(), holder(is_changing=True), 20)
DRAINED = standby(is_ready=False, is_drained=True, findings=[build_finding("member-stopped")])
HIGH = build_finding("firewall-closed")
LAST_VOTE = build_finding("no-spare-vote", means_no_standby=True)
UNFINISHED = {"has_unfinished_change": True, "findings": [build_finding("unfinished-change")]}
NEVER = {"since": -91 * DAY, "last_at": 0, "last_passed_at": 0}
BOTH_NOT_SERVED = ["NotServed web1", "NotServed web2"]

CASES = {
    "healthy": Case(HOLDER, STANDBY, {5: []}, survives=1),
    "no standby": Case(HOLDER, fails(standby(), NOT_READY), {1: [], 2: ["NoStandby web1"], 6: []}),
    "standby is down": Case(HOLDER, fails(standby(), None), {2: ["NoStandby web1", "NodeSilent web2"], 6: []}),
    "timer has stopped": Case(HOLDER, fails(standby(), START - 1), {4: ["NoStandby web1", "NodeSilent web2"], 6: []}),
    "never scraped": Case(HOLDER, lambda _minute: None, {0: ["NoStandby web1", "NodeSilent web2"]}),
    "cannot be read": Case(
        HOLDER,
        fails(standby(), {**standby(), "status": "unknown", "verdict": None}),
        {2: ["NoStandby web1", "NodeSilent web2"]},
    ),
    "all are down": Case(
        fails(holder(), None, 40), fails(standby(), None, 40), {30: ["NodeSilent web1", "NodeSilent web2"]}
    ),
    "no standby is accepted": Case(
        steady(holder(needs_standby=False)), steady(standby(needs_standby=False, is_ready=False)), {5: []}, survives=1
    ),
    "a node knows it": Case(fails(holder(), holder(findings=[LAST_VOTE])), STANDBY, {2: ["NoStandby web1"], 6: []}),
    "not served": Case(fails(holder(), LOST_HOLDER), fails(standby(), NOT_READY), {2: BOTH_NOT_SERVED, 6: []}),
    "failover": Case(
        fails(holder(), holder(serves=False, is_held=False), 99),
        lambda minute: standby(serves=minute > START, is_held=minute > START),
        {1: [], 2: [], 3: []},
        survives=1,
    ),
    "two holders": Case(
        HOLDER,
        fails(standby(), standby(serves=True, is_held=True)),
        {1: [], 2: ["TwoHolders web1", "TwoHolders web2"], 6: []},
    ),
    "high finding": Case(HOLDER, fails(standby(), standby(findings=[HIGH])), {2: ["HighFinding web2"], 6: []}, 1),
    "medium finding": Case(HOLDER, steady(standby(findings=[{**HIGH, "level": "medium"}])), {5: []}, survives=1),
    "unfinished change": Case(
        HOLDER, fails(standby(), standby(**UNFINISHED)), {2: ["UnfinishedChange web2"], 6: []}, 1
    ),
    "restart": Case(HOLDER, fails(standby(), NOT_READY, 2), {1: [], 2: [], 3: []}, survives=1),
    "planned change": Case(CHANGING, fails(standby(), standby(is_ready=False, findings=[HIGH]), 19), {18: [], 22: []}),
    "maintain": Case(CHANGING, fails(standby(), None, 19), {18: [], 22: []}),
    "a change leaves a fault": Case(CHANGING, fails(standby(), NOT_READY, 99), {19: [], 22: ["NoStandby web1"]}),
    "a long outage in a change": Case(
        fails(holder(), {**LOST_HOLDER, "is_changing": True}, 20), STANDBY, {8: [], 11: BOTH_NOT_SERVED}
    ),
    "the file of a lock is old": Case(
        lambda minute: holder(is_changing=True) if minute < START else START - 1,
        STANDBY,
        {5: ["NodeSilent web1", "NotServed web2"]},
    ),
    "drain": Case(HOLDER, fails(standby(), DRAINED, 70), {59: [], 60: ["NodeDrained web2"], 70: []}),
    "no drill": Case(steady(holder(drills=NEVER)), STANDBY, {0: ["NoPassedDrill web1"]}, survives=1),
    "only a failed drill": Case(
        steady(holder(drills={**NEVER, "last_at": 1, "last_passed_at": -91 * DAY})),
        STANDBY,
        {0: ["NoPassedDrill web1"]},
        survives=1,
    ),
    "a passed drill": Case(
        steady(holder(drills=NEVER)), steady(standby(drills={**NEVER, "last_passed_at": -89 * DAY})), {0: []}, 1
    ),
}
#: The clock of promtool begins in 1970. This moves it, so that 0 is long ago.
_EPOCH_S = 200 * DAY


@pytest.fixture(scope="module")
def promtool(project: Path) -> Path:
    """The first test downloads it. To install its package would start Prometheus on this machine."""
    has_own_package = subprocess.run(["apt-cache", "show", "promtool"], capture_output=True, check=False).stdout
    package = "promtool" if has_own_package else "prometheus"
    subprocess.run([project / "collection/tools/unpack-programs", "prometheus", package], check=True)
    return project / "build/prometheus/usr/bin/promtool"


def list_series(node: str, history: History, minutes: int) -> list[dict[str, str]]:
    """Return what Prometheus has scraped, once a minute."""
    target = f'job="node",instance="{node}:9100"'
    scrapes: list[dict[str, int]] = []
    for minute in range(minutes):
        entry = history(minute)
        written = entry if isinstance(entry, int) else minute
        result: Any = history(written)
        lines = format_metrics(result, 60 * written).splitlines() if result else []
        samples = dict(line.rsplit(" ", 1) for line in lines if not line.startswith("#"))
        scrape = {name.replace("{", f"{{{target},", 1): int(value) for name, value in samples.items()}
        never = {name: -_EPOCH_S for name, value in scrape.items() if "passed_timestamp" in name and not value}
        scrapes.append({**scrape, **never, f"up{{{target}}}": int(bool(result))})
    names = dict.fromkeys(name for scrape in scrapes for name in scrape)
    return [
        {"series": name, "values": " ".join(str(scrape.get(name, "stale")) for scrape in scrapes)} for name in names
    ]


def build_test(case: Case) -> dict[str, Any]:
    minutes = START + max(case.firing) + 6
    checks = [
        {
            "expr": 'group by (alertname, node) (ALERTS{alertstate="firing"})',
            "eval_time": f"{START + minute}m",
            "exp_samples": [
                {"labels": '{{alertname="Steadfast{}", node="{}"}}'.format(*alert.split()), "value": 1}
                for alert in alerts
            ],
        }
        for minute, alerts in case.firing.items()
    ]
    verdict = [{"labels": "{}", "value": case.survives}]
    checks.append({"expr": "sum(steadfast:cluster_survives)", "eval_time": f"{START + 4}m", "exp_samples": verdict})
    series = [*list_series("web1", case.web1, minutes), *list_series("web2", case.web2, minutes)]
    return {"interval": "1m", "input_series": series, "promql_expr_test": checks}


def run_tests(promtool: Path, directory: Path, test: Mapping[str, Any]) -> None:
    path = directory / "test.yml"
    path.write_text(json.dumps({"rule_files": [str(RULES)], "evaluation_interval": "1m", "tests": [test]}))
    result = subprocess.run([promtool, "test", "rules", path], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr


def read_alerts() -> list[Any]:
    return [rule for rule in yaml.safe_load(RULES.read_text())["groups"][0]["rules"] if "alert" in rule]


@pytest.mark.parametrize("name", CASES)
def test_the_right_alerts_fire_and_end(name: str, promtool: Path, tmp_path: Path) -> None:
    run_tests(promtool, tmp_path, build_test(CASES[name]))


def test_each_alert_has_a_case_and_names_cluster_node_and_remedy() -> None:
    tested = {alert.split()[0] for case in CASES.values() for alerts in case.firing.values() for alert in alerts}
    assert {rule["alert"] for rule in read_alerts()} == {f"Steadfast{name}" for name in tested}
    for rule in read_alerts():
        assert {"system", "cluster", "node"} <= set(re.findall(r"\$labels\.(\w+)", rule["annotations"]["summary"]))
        assert rule["annotations"]["remedy"]
    assert f"steadfast_health_timestamp_seconds) < {layout.MAX_AGE_S}\n" in RULES.read_text()


@pytest.mark.parametrize(
    ("name", "labels", "summary", "remedy"),
    [
        (
            "no standby",
            {"service": "192.0.2.10"},
            "no node can take 192.0.2.10 over from web1",
            "Bring another node back. Run steadfast-health on the other nodes to see what they lack.",
        ),
        (
            "a node knows it",
            {"rule": "no-spare-vote", "title": "The title", "remedy": "The remedy"},
            "web1 reports that the loss of one node would stop clients. The title",
            "The remedy. Run steadfast-health on web1 for the details.",
        ),
    ],
)
def test_the_two_texts_of_no_standby(
    *, name: str, labels: Mapping[str, str], summary: str, remedy: str, promtool: Path, tmp_path: Path
) -> None:
    common = {"system": "keepalived", "cluster": "web", "node": "web1", "job": "node", "instance": "web1:9100"}
    alert = {
        "exp_labels": {**common, **labels, "severity": "critical"},
        "exp_annotations": {"summary": f"keepalived web: {summary}", "remedy": remedy},
    }
    check = {"eval_time": f"{START + 3}m", "alertname": "SteadfastNoStandby", "exp_alerts": [alert]}
    run_tests(promtool, tmp_path, {**build_test(CASES[name]), "alert_rule_test": [check]})


def test_any_text_of_a_user_stays_a_label(promtool: Path) -> None:
    name = 'a"} 1\nsteadfast_serves{x="\\ \N{LATIN SMALL LETTER U WITH DIAERESIS}'
    text = format_metrics({**holder(findings=[LAST_VOTE, LAST_VOTE]), "cluster": name, "members": [name]}, 1)
    assert subprocess.run([promtool, "check", "metrics"], input=text.encode(), check=False).returncode == 0
    assert text.count("\nsteadfast_serves{") == 1


def test_rules_dashboard_and_page_have_only_metrics_that_exist(project: Path) -> None:
    known = {*HELP, *re.findall(r"record: (\S+)", RULES.read_text())}
    page = (project / "docs/systems/monitoring-reference.md").read_text()
    for text in (RULES.read_text(), (EXAMPLES / "grafana" / "steadfast.json").read_text(), page):
        assert set(re.findall(r"\bsteadfast[_:][a-z_]+", text)) <= known
    assert [name for name in (*HELP, *(rule["alert"] for rule in read_alerts())) if f"`{name}`" not in page] == []
