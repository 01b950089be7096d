# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of Pacemaker saves and watches, and the steps that take it back."""

from __future__ import annotations

import base64
from collections.abc import Sequence
from dataclasses import replace
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
from module_utils.catalogue.rule import apply_rules
from module_utils.host.echo import Path, list_silent_paths
from module_utils.pipeline.plan import list_rows
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.transaction.interface import Situation, WayBack
from module_utils.pipeline.types import Cluster, build_nodes
from module_utils.systems.pacemaker.change import links
from module_utils.systems.pacemaker.config.cib.partners import separates_vip
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.rules.change import FAILED_SINCE_CHANGE
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Machine, Simulator
from pacemaker_variables import NOTHING_PENDING
from pipeline_run import decide
from role_tasks import list_tasks, list_way_back_tasks

CONF = "/etc/corosync/corosync.conf"
RESTART = [
    "enable maintenance mode",
    "stop Pacemaker",
    "stop corosync, and restore files",
    "start corosync",
    "start Pacemaker",
    "disable maintenance mode",
]
UNDO = "take the CIB back, and clear the failures"


class Change:
    """A run on a simulated cluster, and what its nodes have saved."""

    def __init__(self, cluster: Simulator, variables: Any = None, **validation: Any) -> None:
        self.cluster = cluster
        cluster.variables.update(variables or {})
        nodes = cluster.check()
        self._params = {host: node.params for host, node in nodes.nodes.items()}
        nodes = nodes.add_results(validation={host: {**NOTHING_PENDING, **validation} for host in nodes.nodes})
        self.plan = decide(PACEMAKER, nodes).plan
        self.scopes: Any = PACEMAKER.transaction.describe_scopes(nodes, self.plan)
        self._former = {machine.name: (machine.conf, bool(machine.loaded)) for machine in cluster.machines}
        list_tasks("pacemaker", self.plan)

    def run(self, last_action: str = "") -> Change:
        """Carry out the rows up to the last one with this action, or all."""
        rows = list_rows(step for step in self.plan.config_steps if not step.turn)
        self.cluster.run(max((n for n, row in enumerate(rows, 1) if row.action == last_action), default=None))
        return self

    def go_back(self, lost: Sequence[str] = (), has_outage: bool = False, **difference: Any) -> WayBack:
        """Return the way back. The lost machines are switched off."""
        for machine in self.cluster.machines:
            machine.loaded = {} if machine.name in lost else machine.loaded
        machines = [machine for machine in self.cluster.machines if machine.name in self._params.keys() - set(lost)]
        states = {machine.name: self.cluster.read_state(machine) for machine in machines}
        differences = {machine.name: {**self._compare(machine), **difference} for machine in machines}
        cluster = Cluster(list(self._params), build_nodes({host: self._params[host] for host in states}, states))
        way_back = PACEMAKER.transaction.plan_way_back(Situation(cluster, differences, lost, has_outage, "pacemaker"))
        list_way_back_tasks("pacemaker", way_back.steps)
        return way_back

    def _compare(self, machine: Machine) -> Any:
        scope = self.scopes[machine.name]
        conf, was_running = self._former[machine.name]

        def describe_units(is_running: bool) -> Any:
            active = ["pcsd.service", *(["corosync.service", "pacemaker.service"] if is_running else [])]
            return {unit: {"is_active": unit in active, "is_enabled": True} for unit in scope["units"]}

        return {
            "details": scope["details"],
            "changed": [CONF] if CONF in scope["files"] and conf != machine.conf else [],
            "former_units": describe_units(was_running),
            "units": describe_units(bool(machine.loaded)),
            "kernel_settings": [],
            "entries": [],
        }

    def hold(self, host: str) -> Change:
        for scope in self.scopes.values():
            scope["details"]["holders"] = [host]
        return self


def list_actions(way_back: WayBack, host: str = "") -> list[str]:
    return list(dict.fromkeys(row.action for row in list_rows(way_back.steps) if host in ("", row.node)))


def change_cipher(count: int = 3, **variables: Any) -> Change:
    return Change(Simulator(count, **variables), {"crypto_cipher": "aes128"})


def test_a_trial_comes_first_and_has_the_watch() -> None:
    change = Change(Simulator(), cib_changes=["adds resource app"], trial=["app"], watch_s=12)
    assert [row.action for row in change.plan.rows] == ["try app", "watch for 12 s", "change the CIB"]
    assert [step.host for step in change.plan.steps if step.phase.key == "save_cib"] == ["db1", "db2", "db3"]


VIP = """<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="a"><nvpair id="b" name="ip" value="192.0.2.10"/></instance_attributes></primitive>"""
APP = '<primitive id="app" class="systemd" type="app"/>'
GROUP = f'<resources><group id="web">{VIP}{APP}</group></resources>'


@pytest.mark.parametrize(("score", "is_separated"), [("INFINITY", False), ("-INFINITY", True)])
def test_no_run_waits_for_a_service_that_need_not_be_with_its_vip(score: str, is_separated: bool) -> None:
    colocation = f'<constraints><rsc_colocation id="c" rsc="app" with-rsc="vip" score="{score}"/></constraints>'
    live, merged = (
        fromstring(f"<cib><configuration>{content}</configuration></cib>")
        for content in (GROUP, f"<resources>{VIP}{APP}</resources>{colocation}")
    )
    assert separates_vip(live, merged) == is_separated


def test_pacemaker_starts_only_when_corosync_has_its_members() -> None:
    phases = list(dict.fromkeys(step.phase.key for step in change_cipher().plan.steps))
    assert phases[phases.index("write") :][:5] == ["write", "start_corosync", "meet", "start", "watch_join"]


def test_a_new_timer_is_watched_until_a_node_would_count_as_lost() -> None:
    plan = Change(Simulator(2), {"totem": {"token": 5000}}).plan
    assert plan.rows[-1].action == "watch for 11 s"


def test_the_cib_goes_back_on_one_node_and_no_daemon_stops() -> None:
    way_back = Change(Simulator(), cib_changes=["why"]).go_back(lost=["db1"], entries=["cib"])
    assert [(row.node, row.action) for row in list_rows(way_back.steps)] == [("db2", UNDO)]


@pytest.mark.parametrize(
    ("last_action", "actions"),
    [
        ("enable maintenance mode", RESTART[-1:]),
        ("stop corosync, all at once", RESTART[3:]),
        ("write corosync.conf", ["restore files", *RESTART[3:]]),
        ("start", RESTART),
        ("", RESTART),
    ],
)
def test_a_restart_goes_back_from_each_step(last_action: str, actions: list[str]) -> None:
    way_back = change_cipher().run(last_action).go_back()
    assert (list_actions(way_back), way_back.left) == (actions, {})


def test_a_reload_goes_back_by_a_reload() -> None:
    way_back = Change(Simulator(), {"totem": {"token": 5000}}).run().go_back()
    assert list_actions(way_back) == ["restore files", "reload corosync on all nodes"]


def test_a_new_member_hands_over_before_maintenance_mode_begins() -> None:
    cluster = Simulator(2)
    cluster.machines.append(Machine("db3", ["10.0.0.3", "10.0.1.3"]))
    assert list_actions(Change(cluster).run().go_back()) == [
        "stop Pacemaker",
        "enable maintenance mode",
        "stop, and set its files aside",
        "restore files",
        "reload corosync on all nodes",
        "remove db3 from the CIB",
        "disable maintenance mode",
    ]


def test_a_new_environment_goes_back_one_node_at_a_time() -> None:
    change = Change(Simulator(), environment_differs=True, restart_reasons=["why"])
    way_back = change.go_back(changed=[change.scopes["db1"]["details"]["environment_file"]])
    assert list_actions(way_back) == [RESTART[0], "restore files", "restart pacemaker", RESTART[-1]]
    assert len({step.turn for step in way_back.steps if step.turn}) == 3


def test_the_majority_goes_back_without_a_lost_member_which_follows_alone() -> None:
    change = change_cipher().run("start")
    assert list_actions(change.go_back(lost=["db3"])) == RESTART
    late = change.cluster.machines[2]
    change.cluster.variables.update(crypto_cipher="aes256", absent_members=["db3"])
    change.cluster.run()
    late.loaded = parse_config(late.conf).keys
    late.cib["in_run_maintenance"] = False
    way_back = change.go_back()
    assert (list_actions(way_back, "db3"), list_actions(way_back, "db1")) == (RESTART[1:-1], [])


@pytest.mark.parametrize(
    ("count", "lost", "reason"),
    [(3, ["db2", "db3"], "have a quorum of its own"), (2, ["db2"], "no quorum after a restart without db2")],
)
def test_no_daemon_stops_if_the_lost_members_decide_the_quorum(count: int, lost: list[str], reason: str) -> None:
    way_back = change_cipher(count).run("start").go_back(lost)
    assert not way_back.steps
    assert reason in way_back.left["db1"]
    assert "Maintenance mode stays on" in way_back.left["db1"]


@pytest.mark.parametrize(
    ("has_outage", "without_fencing", "goes_back"),
    [(True, "", True), (False, "", False), (True, "I accept that data may be lost", False)],
)
def test_the_resources_of_a_lost_holder_start_elsewhere_only_after_a_fence(
    has_outage: bool, without_fencing: str, goes_back: bool
) -> None:
    way_back = change_cipher(without_fencing=without_fencing).run("start").hold("db3").go_back(["db3"], has_outage)
    assert list_actions(way_back) == (RESTART if goes_back else [])


def test_after_harm_from_an_upgrade_no_daemon_is_touched() -> None:
    change = Change(Simulator(), upgrades=["pacemaker"])
    assert sum("cannot be undone" in row.action for row in change.plan.rows) == 3
    way_back = change.run("enable maintenance mode").go_back(changed=["/usr/lib/ocf/lib/steadfast/common.sh"])
    assert {step.phase.key for step in way_back.steps} <= {"maintenance_off"}
    assert way_back.left["db1"] == "a package is not taken back"


def test_a_replaced_key_is_marked_and_never_saved() -> None:
    change = Change(Simulator(), {"authkey": base64.b64encode(b"k" * 128).decode(), "crypto_cipher": "aes128"})
    assert "replace the key of corosync (cannot be undone)" in [row.action for row in change.plan.rows]
    assert [path for path in change.scopes["db1"]["files"] if path.startswith("/etc/corosync")] == [CONF]


def test_the_file_with_a_removed_member_does_not_return() -> None:
    change = Change(Simulator(), {"members": ["db1", "db2"], "removed_members": ["db3"], "inventory": {"db3": {}}})
    assert change.plan.rows[0].action.endswith("(cannot be undone)")
    way_back = change.go_back(entries=["cib"])
    assert list_actions(way_back) == [UNDO]
    assert way_back.stays == ["corosync.conf, because the former file has a member that was removed"]


@pytest.mark.parametrize(
    ("reports", "subjects"),
    [
        ([{"db3": "why"}, {"db3": "why"}, {}], ["db3"]),
        ([{"db3": "why"}, {}, {}], []),
        ([{"db3": "why"}, None, None], []),
    ],
)
def test_a_change_has_broken_the_fencing_if_no_node_can_fence_a_peer(reports: list[Any], subjects: list[str]) -> None:
    states = Simulator().check().states
    for state, failures in zip(states.values(), reports):
        state["change"] = None if failures is None else {"failures": [], "fence_failures": failures}
    results = apply_rules([FAILED_SINCE_CHANGE], replace(collect_facts(PACEMAKER, states), parts=["runtime"]))
    assert ([finding.subject for finding in results.findings], results.not_checked) == (subjects, [])


@pytest.mark.parametrize(
    ("silent", "subjects"), [(["10.9.9.9"], ["db3"]), ([], []), (["10.9.9.9", "10.0.0.3", "10.0.1.3"], [])]
)
def test_a_new_link_is_refused_if_only_it_is_silent(
    monkeypatch: pytest.MonkeyPatch, silent: list[str], subjects: list[str]
) -> None:
    monkeypatch.setattr(links, "list_silent_paths", lambda paths, _s: [path for path in paths if path.target in silent])
    loaded = Simulator().machines[0].loaded
    keys = {key: value.replace("10.0.0.3", "10.9.9.9") for key, value in loaded.items()}
    assert [finding.subject for finding in links.try_new_links("db1", 1, loaded, keys)] == subjects


@pytest.mark.needs_root
def test_a_ping_gets_the_answer_of_this_machine() -> None:
    path = Path("127.0.0.1", "127.0.0.1")
    assert (list_silent_paths([path], 2), list_silent_paths([path], 0)) == ([], [path])


@pytest.mark.parametrize(
    ("status", "links_down", "is_missing"),
    [("joined", [], True), ("joined", [[1, 2]], False), ("joined", None, False), ("left", None, True)],
)
def test_corosync_needs_each_member_and_each_link_that_was_up(status: str, links_down: Any, is_missing: bool) -> None:
    keys = {**Simulator(2).machines[0].loaded, "runtime.members.1.status": "joined", "runtime.members.2.status": status}
    outputs = {
        "corosync-cmapctl": "".join(f"{key} (str) = {value}\n" for key, value in keys.items()),
        "corosync-cfgtool": "LINK ID 0 udp\nnodeid: 2: connected\nLINK ID 1 udp\nnodeid: 2: disconnected\n",
    }
    cli = Cli(lambda arguments, _stdin: (0, outputs[arguments[0]], ""), "")
    missing = links.wait_for_peers(cli, [1, 2], links_down, 0)
    assert missing == (["corosync cannot reach db2 on link 1 (10.0.1.2)"] if is_missing else [])
