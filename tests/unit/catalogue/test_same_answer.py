# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example of every rule goes through plan, verify, check-up and steadfast-health. All with its facts name it."""

from __future__ import annotations

import dataclasses
import importlib
import re
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from checkup_world import list_findings
from health_nodes import judge_nodes, list_rules
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.catalogue.finding import Finding
from module_utils.catalogue.rule import Rule
from module_utils.checkup.estate import Estate
from module_utils.checkup.readers import READERS
from module_utils.checkup.report import Report, build_report
from module_utils.health.judge import list_node_rules
from module_utils.health.reading import load_monitor
from module_utils.pipeline.planning.assessment import collect_facts, collect_planned_facts, decide_plan, verify_cluster
from module_utils.pipeline.refusal import RefusalError, Verdict
from module_utils.pipeline.system import AnySystem
from module_utils.pipeline.types import AnyCluster, Request
from rule_examples import Scene, machines

NAMES = sorted(READERS)
SYSTEMS: dict[str, AnySystem] = {
    name: getattr(importlib.import_module(f"module_utils.systems.{name}.system"), name.upper()) for name in NAMES
}
EXAMPLES = {name: importlib.import_module(f"rule_examples.{name}") for name in NAMES}
RULES = {(name, rule.name): rule for name, system in SYSTEMS.items() for rule in system.rules}
CASES = [key for key in RULES if key[1] in EXAMPLES[key[0]].EXAMPLES or key[1] in machines.CHANGES]
#: the parts that each of the three reads
PARTS = {
    "plan": {"files", "runtime", "machine", "clients"},
    "verify": {*NODE_PARTS, "clients", "variables"},
    "checkup": set(NODE_PARTS),
}
#: Each system fills the fields for these rules in its own way, so each needs an example.
IN_EACH_SYSTEM = ("member-stopped", "member-drained", "config-invalid")
#: what a rule says if its clients suffer
NO_ANSWER = re.compile(r"(?i)not served|no answer|not answer|serves no|get errors|cannot use|refuses writes|is down")
#: Their texts say that, and the verdict needs no ``may_stop_clients`` of the rule -> why.
NOT_NOW = {
    **dict.fromkeys(
        (
            *("no-replica", "failover-off", "one-tomcat", "one-balancer", "balancers-without-vip"),
            *("forced-stickiness", "address-without-link-monitor", "recovery-needs-all"),
            *("seed-hosts-incomplete", "pacemaker link-down", "replica-smaller", "no-spare-balancer"),
        ),
        "only after a loss",
    ),
    **dict.fromkeys(("tomcat-not-answering", "worker-without-tomcat"), "mod_jk takes another; see no-worker-serves"),
    **dict.fromkeys(("elasticsearch no-master", "elasticsearch member-not-ready"), "clients take another node"),
    **dict.fromkeys(("balancer-not-answering", "host-not-set-up"), "see clients-at-stopped-balancer"),
    "keepalived member-not-ready": "only after a loss",
}
#: In these examples, clients are served.
HARMLESS_EXAMPLES = {
    ("heartbeat", "member-not-ready"): "it is the standby",
    ("keepalived", "strict-mode"): "only the file has it; see test_strict_mode.py",
    ("tomcat", "idle-timeouts-differ"): "only single requests fail",
    ("tomcat", "slow-page-fails-over"): "only single requests fail",
}
#: These examples break their rule in a way that steadfast-health cannot see on one node. It sees other ways.
NEEDS_TWO_NODES = {
    ("elasticsearch", "copies-on-one-machine"),
    ("heartbeat", "running-configs-differ"),
    ("heartbeat", "two-holders"),
    ("redis_cluster", "replica-beside-master"),
}
#: A node reports these where verify, which has also read the other node, names the same fault by another rule.
ONLY_ON_NODES = {"check-fails-on-member", "failed-member", "replica-beside-master", "too-many-votes-expected"}


#: To render a cluster takes most of the time, and no test changes a scene.
_SCENES: dict[tuple[str, str], Scene] = {}


def build_scene(name: str, rule: str, directory: Path) -> Scene:
    if (name, rule) not in _SCENES:
        _SCENES[name, rule] = _render_scene(name, rule, directory)
    return _SCENES[name, rule]


def _render_scene(name: str, rule: str, directory: Path) -> Scene:
    if not rule:
        return EXAMPLES[name].build_sound(directory)
    if rule in EXAMPLES[name].EXAMPLES:
        return EXAMPLES[name].EXAMPLES[rule](directory)
    scene = EXAMPLES[name].build_sound(directory)
    for number, state in enumerate(scene.cluster.states.values()):
        state["machine"].update(machines.CHANGES[rule](number))
    if rule == "unfinished-change":
        return dataclasses.replace(scene, blind={"plan": "the run finishes the change, and says so itself"})
    return scene


def read_parts(cluster: AnyCluster, place: str, **fields: Any) -> AnyCluster:
    """Return the cluster with the parts that plan or verify would read, and with the machines of its states."""
    parts = [part for part in NODE_PARTS if part in PARTS[place]]
    states = {host: {**state, "parts": parts} for host, state in cluster.states.items()}
    fields.setdefault("machines", {host: state["machine"] for host, state in states.items()})
    cluster = cluster.add_results(state=fields.pop("states", states))
    return dataclasses.replace(cluster, **fields)


def run_plan(system: AnySystem, scene: Scene, **fields: Any) -> Verdict:
    cluster = read_parts(scene.cluster, "plan", **fields)
    list_findings(system.rules, collect_planned_facts(system, cluster))
    try:
        return decide_plan(system, cluster, scene.clients).verdict
    except RefusalError as refusal:
        return refusal.verdict


def run_verify(system: AnySystem, scene: Scene, **fields: Any) -> Verdict:
    cluster = read_parts(scene.cluster, "verify", **fields)
    list_findings(system.rules, collect_facts(system, cluster.states, clients=scene.clients))
    return verify_cluster(system, cluster, scene.clients, is_strict=True)


def run_checkup(system: AnySystem, scene: Scene, accepted: Sequence[str] = ()) -> Report:
    states = {host: [state] for host, state in scene.cluster.states.items()}
    for host, others in scene.others.items():
        states[host] = [*states.get(host, ()), *others]
    surveys: Any = {
        host: {
            "machine": entries[0]["machine"],
            "states": {system.name: entries},
            "exports": {},
            "errors": {},
            "skipped": [],
            "unsupported": [],
            "started_by": {},
            "not_checked": [],
        }
        for host, entries in states.items()
    }
    return build_report(
        Estate({system.name: system}, surveys, {}, "ansible-playbook", dict.fromkeys(surveys, accepted))
    )


def select(findings: list[Finding], rule: Rule[Any, Any]) -> list[Finding]:
    return [finding for finding in findings if finding.rule == rule.name]


def test_each_rule_has_an_example() -> None:
    """A rule that several systems share needs one in any of them."""
    with_example = {id(RULES[key]) for key in CASES}
    lacking = [key for key, rule in RULES.items() if id(rule) not in with_example]
    lacking += [key for key in RULES if key[1] in IN_EACH_SYSTEM and key not in CASES]
    assert lacking == []
    assert [(name, rule) for name in NAMES for rule in EXAMPLES[name].EXAMPLES if (name, rule) not in RULES] == []


@pytest.mark.parametrize("name", NAMES)
def test_a_name_means_one_thing(name: str) -> None:
    names = Counter(entry.name for entry in (*SYSTEMS[name].rules, *SYSTEMS[name].gates))
    assert [entry for entry, count in names.items() if count > 1] == []


@pytest.mark.parametrize("name", NAMES)
def test_a_sound_cluster_has_no_high_finding(name: str, tmp_path: Path) -> None:
    system = SYSTEMS[name]
    scene = EXAMPLES[name].build_sound(tmp_path)
    for verdict in (run_plan(system, scene), run_verify(system, scene)):
        assert [finding for finding in verdict.findings if finding.level == "high"] == []
    report = run_checkup(system, scene)
    assert report.list_open("high") == []
    assert [cluster.verdict.state for cluster in report.clusters] == ["sound"]


@pytest.mark.parametrize(("name", "rule_name"), CASES)
def test_all_that_have_the_facts_name_the_rule(name: str, rule_name: str, tmp_path: Path) -> None:
    system = SYSTEMS[name]
    rule = RULES[name, rule_name]
    scene = build_scene(name, rule_name, tmp_path)
    verdict = run_verify(system, scene)
    levels = {
        "plan": {finding.level for finding in select(run_plan(system, scene).findings, rule)},
        "verify": {finding.level for finding in select(verdict.findings, rule)},
        "checkup": {entry.level for entry in run_checkup(system, scene).findings if entry.rule == rule_name},
    }
    expected = [place for place, parts in PARTS.items() if set(rule.needs) <= parts and place not in scene.blind]
    assert [place for place in PARTS if levels[place]] == expected
    assert len({frozenset(levels[place]) for place in expected}) == 1, levels

    on_nodes = list_rules(judge_nodes(name, scene))
    assert on_nodes - {finding.rule for finding in verdict.findings} <= ONLY_ON_NODES
    if levels["verify"] and rule in list_node_rules(load_monitor(name)):
        assert (rule_name in on_nodes) != ((name, rule_name) in NEEDS_TWO_NODES)

    outages = [finding for finding in select(verdict.findings, rule) if finding.is_outage]
    # What an operator has asked for passes only if the cluster would still survive each loss.
    outages = [finding for finding in outages if not (finding.is_intended and finding.critical_hosts in ((), []))]
    assert select(verdict.errors, rule) == outages
    accepted = run_verify(system, scene, request=Request(Acceptance([rule_name])))
    assert select(accepted.errors, rule) == []
    # What stops a rolling change must not pass verify in silence.
    if any(state["problems"] for state in scene.cluster.states.values()):
        assert verdict.errors or any(finding.is_intended for finding in verdict.warnings)


def test_a_missing_ticket_fails_verify_and_not_the_run_that_adds_it(tmp_path: Path) -> None:
    system = SYSTEMS["pacemaker"]
    scene = build_scene("pacemaker", "ticket-missing", tmp_path)
    assert {finding.name for finding in run_verify(system, scene).errors} == {"ticket-missing:paris"}
    after_run = verify_cluster(system, read_parts(scene.cluster, "plan"), scene.clients, is_strict=False)
    assert after_run.errors == []
    assert "ticket-missing:paris" in {finding.name for finding in after_run.warnings}


def test_each_rule_that_speaks_of_an_outage_says_whether_it_is_now() -> None:
    undecided = [
        (name, rule.name)
        for (name, _rule_name), rule in RULES.items()
        if NO_ANSWER.search(f"{rule.title} {rule.consequence}")
        and rule.stake != "service"
        and rule.may_stop_clients is None
        and NOT_NOW.keys().isdisjoint((rule.name, f"{name} {rule.name}"))
    ]
    assert undecided == []


@pytest.mark.parametrize(
    ("name", "rule_name"), [key for key in CASES if RULES[key].stake == "service" or RULES[key].may_stop_clients]
)
def test_no_cluster_is_safe_beside_a_finding_that_may_stop_clients(name: str, rule_name: str, tmp_path: Path) -> None:
    """All rules are accepted, which must not change the verdict."""
    system = SYSTEMS[name]
    report = run_checkup(system, build_scene(name, rule_name, tmp_path), [rule.name for rule in system.rules])
    for entry in [entry for entry in report.findings if entry.rule == rule_name]:
        (cluster,) = [cluster for cluster in report.clusters if cluster.name == entry.cluster]
        if (name, rule_name) in HARMLESS_EXAMPLES:
            assert cluster.verdict.may_fail
            continue
        assert cluster.verdict.state in ("down", "unknown")
        assert cluster.verdict.may_fail == []
        if RULES[name, rule_name].may_stop_clients is not False:
            assert {"failing", "unknown"} & {member.state for member in cluster.members}
            assert report.fails_on("high") == (cluster.verdict.state == "down")


@pytest.mark.parametrize(("name", "rule_name"), [key for key in CASES if set(RULES[key].needs) <= {"files", "machine"}])
def test_a_plan_refuses_the_danger_that_it_adds(
    name: str, rule_name: str, tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    system = SYSTEMS[name]
    rule = RULES[name, rule_name]
    sound = read_parts(build_scene(name, "", tmp_path_factory.mktemp("sound")).cluster, "plan")
    scene = build_scene(name, rule_name, tmp_path)
    before = {host: sound.states.get(host, state) for host, state in scene.cluster.states.items()}
    verdict = run_plan(system, scene, states=before)
    findings = select(verdict.findings, rule)
    assert bool(findings) == ("plan" not in scene.blind)
    dangers = [finding for finding in findings if finding.level == "high" and finding.refusal != "never"]
    assert [finding for finding in dangers if finding not in verdict.errors] == []

    never_passing = [finding for finding in findings if finding.refusal == "always"]
    names = [finding.name for finding in findings]
    accepted = run_plan(system, scene, states=before, request=Request(Acceptance(names, is_extra=True)))
    assert select(accepted.errors, rule) == never_passing
    # The danger that a cluster has already does not keep other changes from it.
    assert select(run_plan(system, scene).errors, rule) == never_passing


@pytest.mark.parametrize("name", NAMES)
def test_an_error_in_the_files_hides_no_rule_in_silence(name: str, tmp_path: Path) -> None:
    """The other rules still get the files, or the member says that they do not."""
    facts = collect_facts(SYSTEMS[name], build_scene(name, "config-invalid", tmp_path).cluster.states)
    assert [member.label for member in facts.members if member.files is None and not member.not_checked] == []
