# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each role in each situation of a user's play. The roles share this code, so only keepalived's column is quick."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from play_sandbox import FAILS
from stand_in_clusters import SYSTEMS, Run, StandIn, build_cluster, run_plays

#: In the journal, they show which hosts have run the user's handler, and the user's task after our role.
HANDLER = "ping"
LATER_TASK = "hostname"


class Site:
    """A repository with the clusters blue and green, and a host that is in neither and comes first."""

    def __init__(self, system: str, directory: Path) -> None:
        self.system = system
        self.role = f"steadfast.ha.{system}"
        self.directory = directory
        self.hosts = {"other": StandIn("", {}, {})}
        self.groups: dict[str, Any] = {"rest": {"hosts": {"other": {}}}}
        self.lock = directory / f"steadfast-lock-{system}"
        (directory / "roles" / "web" / "tasks").mkdir(parents=True)
        (directory / "roles/web/tasks/main.yml").write_text("- {debug: {}, changed_when: true, notify: reload}")

    def add(self, name: str, **condition: Any) -> list[str]:
        """Add a cluster, and return its hosts."""
        hosts = build_cluster(self.system, self.directory, 1 if name == "blue" else 2, **condition)
        groups = {self.system: name, "mod_jk": f"{name}_balancers"}
        for host, entry in hosts.items():
            variables = {f"{member.group}_group": groups[member.group] for member in hosts.values()}
            self.groups.setdefault(groups[entry.group], {"hosts": {}, "vars": variables})["hosts"][host] = {}
        self.hosts.update(hosts)
        return list(hosts)

    def run(self, *arguments: str, **keywords: Any) -> Run:
        """Run our role between a role with a handler, and a later task."""
        play = {
            "hosts": "all",
            "gather_facts": False,
            "roles": ["web", self.role],
            "handlers": [{"name": "reload", HANDLER: {}}],
            **keywords,
            "tasks": [*keywords.get("tasks", ()), {LATER_TASK: {}}],
        }
        return run_plays(self.directory, self.hosts, [play], *arguments, groups=self.groups)

    def run_playbook(self, verb: str, *arguments: str) -> Run:
        """Run a playbook of the collection."""
        plays = [{"import_playbook": f"{self.role}_{verb}"}]
        return run_plays(self.directory, self.hosts, plays, *arguments, groups=self.groups)


def list_hosts(run: Run, module: str) -> list[str]:
    return sorted({line.split()[0] for line in run.journal if line.split()[1] == module})


def get_last_task(run: Run) -> str:
    return run.output.partition("PLAY RECAP")[0].rpartition("\nTASK [")[2]


def has_text(run: Run, text: str) -> bool:
    return text in " ".join(run.output.split())


def two_clusters_beside_another_host(site: Site) -> None:
    members = site.add("blue") + site.add("green", changing="c2n1")
    run = site.run()
    assert run.code == 0, run.output
    assert list_hosts(run, "cluster_record") == members[len(members) // 2 :]
    assert run.output.count("=== Result: ") == 2
    assert [line for line in run.journal if line.startswith("other ")] == [f"other {LATER_TASK}", f"other {HANDLER}"]
    assert run.journal.index(f"c2n1 {HANDLER}") > run.journal.index(f"c2n1 {LATER_TASK}")
    # Only the cluster with a change has taken the lock. It has released it before the user's next task.
    before = run.journal[: run.journal.index(f"other {LATER_TASK}")]
    assert {host for host in members if before.count(f"{host} lock") >= 2} == set(members[len(members) // 2 :])
    assert not site.lock.exists()


def conditions_that_leave_out_the_first_host(site: Site) -> None:
    site.add("blue", changing="c1n1")
    green = site.add("green")
    condition = "inventory_hostname is match('c2')"
    tasks = [{module: {"name": site.role}, "when": condition} for module in ("import_role", "include_role")]
    run = site.run(roles=[{"role": site.role, "when": condition}], tasks=tasks)
    assert (run.code, run.output.count("Nothing to do.")) == (0, 3), run.output
    assert list_hosts(run, f"{site.system}_info") == green
    assert "changed: [" not in run.output


def a_refusal_runs_the_handlers_and_stops_only_its_cluster(site: Site) -> None:
    blue = site.add("blue")
    green = site.add("green")
    site.hosts["c1n2"].variables[f"{site.system}_settle_timeout"] = "soon"
    run = site.run()
    assert (run.code, has_text(run, "'soon'")) == (2, True), run.output
    assert list_hosts(run, HANDLER) == [*blue, *green, "other"]
    assert list_hosts(run, LATER_TASK) == [*green, "other"]
    assert run.journal.index(f"c2n1 {HANDLER}") > run.journal.index(f"c2n1 {LATER_TASK}")


def a_host_in_two_clusters(site: Site) -> None:
    site.add("blue")
    site.add("green")
    site.groups["green"]["hosts"]["c1n2"] = {}
    run = site.run(hosts="green*")
    assert (run.code, has_text(run, "c1n2: a member of two")) == (2, True), run.output
    assert all(name in get_last_task(run) for name in ("'blue'", "'green'"))
    assert {line.split()[1] for line in run.journal} == {HANDLER}


def a_play_without_any_member(site: Site) -> None:
    site.add("blue")
    assert site.run("--limit=other").code == 0
    site.hosts["other"].results.update(site.hosts["c1n1"].results)
    run = site.run(hosts="other")
    assert (run.code, has_text(run, f"{site.system}_group")) == (2, True), run.output


def serial_without_a_change(site: Site) -> None:
    members = site.add("blue")
    run = site.run(serial=1)
    assert (run.code, run.output.count("cluster was not checked")) == (0, len(members)), run.output
    # ansible-core 2.16.20 prints this for its own task that checks the arguments of a role.
    ansibles_own = "WARNING]: Using a mapping for `action` is deprecated. Use a string"
    assert "WARNING" not in run.output.replace(ansibles_own, "")
    assert list_hosts(run, LATER_TASK) == [*members, "other"]


def limit_while_one_host_needs_a_change(site: Site) -> None:
    site.add("blue", changing="c1n1")
    run = site.run("--limit=c1n2")
    assert (run.code, has_text(run, "Nothing to do on c1n2")) == (0, True), run.output
    assert {line for line in run.journal if "c1n1" in line} == {"c1n1 setup", f"c1n1 {site.system}_info"}
    run = site.run("--limit=c1n1")
    assert (run.code, has_text(run, "a play of its own")) == (2, True), run.output
    assert (run.journal[-1], list_hosts(run, LATER_TASK)) == (f"c1n1 {HANDLER}", [])


def limit_while_another_member_is_down(site: Site) -> None:
    site.add("blue")
    site.hosts["c1n2"].results["unreachable"] = True
    run = site.run("--limit=c1n1")
    assert (run.code, has_text(run, "cluster was not checked")) == (0, True), run.output


def a_service_that_was_down_before(site: Site) -> None:
    members = site.add("blue", is_down=True) + site.add("green", is_down=True, changing="c2n2")
    run = site.run()
    assert (run.code, has_text(run, "The play goes on")) == (0, True), run.output
    assert list_hosts(run, LATER_TASK) == [*members, "other"]
    run = site.run_playbook("verify", "-e", "target=blue")
    assert (run.code, "is not healthy" in get_last_task(run)) == (2, True), run.output


def a_fact_in_a_variable(site: Site) -> None:
    for host in site.add("blue") + site.add("green"):
        site.hosts[host].variables[f"{site.system}_settle_timeout"] = "{{ ansible_facts.processor_vcpus * 30 }}"
        site.hosts[host].results["full_facts"] = {"ansible_processor_vcpus": 2}
    run = site.run_playbook("verify")
    assert (run.code, get_last_task(run).count("=== Result: ")) == (0, 2), run.output


def another_run_holds_the_lock(site: Site) -> None:
    members = site.add("blue")
    site.lock.write_text("run 7\nalice on laptop since noon\n")
    run = site.run(ignore_errors=True)
    assert (run.code, has_text(run, "alice on laptop since noon")) == (2, True), run.output
    assert (list_hosts(run, "lock"), list_hosts(run, HANDLER)) == (["c1n1"], [*members, "other"])
    assert "alice" in get_last_task(site.run_playbook("drain", "-e", "ha_node=c1n2"))
    verify = {"include_role": {"name": site.role, "tasks_from": "verify"}}
    assert site.run(roles=[{"role": site.role, "check_mode": True}], tasks=[verify]).code == 0
    assert "alice" in site.lock.read_text()


def a_member_fails_before_the_plan(site: Site) -> None:
    site.add("blue", changing="c1n2")
    site.hosts["c1n1"].results[f"{site.system}_info"] = FAILS
    run = site.run()
    assert (run.code, list_hosts(run, "cluster_record"), site.lock.exists()) == (2, [], False), run.output
    assert list_hosts(run, LATER_TASK) == ["other"]


def the_tag_of_another_role(site: Site) -> None:
    site.add("blue")
    run = site.run("--tags=app")
    assert (run.code, run.journal) == (0, [])
    assert run.output.count(f"TASK [{site.role} ") <= (4 if site.system == "pacemaker" else 3)


def keywords_that_would_give_a_wrong_plan(site: Site) -> None:
    site.add("blue")
    runs = {"strategy": site.run(strategy="free")}
    for keyword, value in {"run_once": True, "delegate_to": "c1n1"}.items():
        runs[keyword] = site.run(hosts="blue*", roles=["web", {"role": site.role, keyword: value}])
    for keyword, run in runs.items():
        assert (run.code, has_text(run, f"{keyword}: ")) == (2, True), run.output
        assert {line.split()[1] for line in run.journal} == {HANDLER}


SITUATIONS = (
    two_clusters_beside_another_host,
    conditions_that_leave_out_the_first_host,
    a_refusal_runs_the_handlers_and_stops_only_its_cluster,
    a_host_in_two_clusters,
    a_play_without_any_member,
    serial_without_a_change,
    limit_while_one_host_needs_a_change,
    limit_while_another_member_is_down,
    a_service_that_was_down_before,
    a_fact_in_a_variable,
    another_run_holds_the_lock,
    a_member_fails_before_the_plan,
    the_tag_of_another_role,
    keywords_that_would_give_a_wrong_plan,
)


@pytest.mark.parametrize("situation", SITUATIONS)
@pytest.mark.parametrize(
    "system", [pytest.param(name, marks=() if name == "keepalived" else pytest.mark.slow) for name in SYSTEMS]
)
def test_a_role_among_others(system: str, situation: Callable[[Site], None], tmp_path: Path) -> None:
    situation(Site(system, tmp_path))


def test_a_failed_turn_stops_only_its_cluster_and_releases_the_lock(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    members = site.add("blue", changing="c1n2")
    site.hosts["c1n2"].results["systemd_service"] = FAILS
    run = site.run(roles=["web", {"role": site.role, "ignore_errors": True}])
    assert (run.code, has_text(run, "the change of c1n2 failed")) == (2, True), run.output
    assert (list_hosts(run, HANDLER), list_hosts(run, LATER_TASK)) == ([*members, "other"], ["other"])
    assert run.journal[-3].endswith(" lock")


@pytest.mark.slow
def test_a_node_of_an_old_version_stops_a_change_but_not_verify(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    site.add("blue", changing="c1n2")
    site.hosts["c1n1"].results["refusals"] = ["Uninstall it"]
    target = ("-e", "target=blue", "-e", "ha_confirm=yes")
    runs = [site.run(), site.run(roles=["steadfast.ha.node"], hosts="blue")]
    for run in runs:
        assert (run.code, has_text(run, "c1n1: Uninstall it")) == (2, True), run.output
        assert list_hosts(run, "cluster_record") == list_hosts(run, "systemd_service") == []
    run = site.run_playbook("verify", *target)
    assert run.code == 0, run.output


def test_what_was_not_checked_is_a_warning_only_for_a_change(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    for host in site.add("blue") + site.add("green", changing="c2n1"):
        warnings = [f"not checked: the file of {host}", f"a risk of {host}"]
        site.hosts[host].results["keepalived_step"]["validation"]["warnings"] = warnings
    run = site.run("--check")
    expected = {"a risk of c1n1": True, "the file of c1n1": False, "the file of c2n1": True}
    assert {text: has_text(run, text) for text in expected} == expected, run.output


def test_start_at_task_names_the_first_task(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    site.add("blue")
    run = site.run("--start-at-task=Plan, apply and verify*")
    assert (run.code, has_text(run, "Start at the task Find the cluster of the host")) == (2, True), run.output


def test_a_member_that_limit_keeps_out_of_its_group_has_not_left(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    site.add("blue")
    instances = [{**entry, "mode": "multicast"} for entry in site.hosts["c1n1"].variables["keepalived_instances"]]
    variables = {"keepalived_members": "{{ ansible_play_hosts }}", "keepalived_instances": instances}
    site.hosts["c1n2"].variables.clear()
    run = site.run("--limit=c1n1", vars=variables)
    assert (run.code, has_text(run, "c1n2 would be removed")) == (2, True), run.output
    assert not [line for line in run.journal if line.startswith("c1n2 ")]


def test_check_mode_of_our_playbook_fails_for_an_outage_that_no_step_could_end(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    site.add("blue", is_down=True)
    site.add("green", is_down=True, changing="c2n2")
    assert site.run("--check").code == 0
    run = site.run("--check", vars={"__cluster_is_own_playbook": True}, hosts="blue,green")
    assert (run.code, list_hosts(run, LATER_TASK)) == (2, ["c2n1", "c2n2"]), run.output


def test_the_result_for_programs_has_the_cluster_that_failed(tmp_path: Path) -> None:
    site = Site("keepalived", tmp_path)
    site.add("blue", is_down=True)
    site.add("green")
    verify = {"include_role": {"name": site.role, "tasks_from": "verify"}}
    rows = "__cluster_result.statistic.clusters | selectattr('failed') | map(attribute='cluster')"
    run = site.run(roles=[], tasks=[verify, {"debug": {"msg": "Failed: {{ " + rows + " | join }}."}}])
    assert has_text(run, "Failed: keepalived (blue)."), run.output
