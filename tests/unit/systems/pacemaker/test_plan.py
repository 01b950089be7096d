# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From variables and states to the plan. Property tests try many combinations of changes and faults."""

from __future__ import annotations

import base64
import copy
import itertools
from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.change import preconditions
from module_utils.systems.pacemaker.change.validate import check_certificate
from module_utils.systems.pacemaker.config.cib import elements, fencing
from module_utils.systems.pacemaker.config.cib.existing import find_unfenced_members
from module_utils.systems.pacemaker.config.cib.rename import rename_nodes
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from module_utils.systems.pacemaker.read import state
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.verbs import moves, operations
from module_utils.systems.pacemaker.verbs.request import Request, plan_request
from pacemaker_simulator import Machine, Simulator, judge
from pipeline_run import collect_configs
from role_tasks import list_tasks

AUTHKEY = base64.b64encode(b"k" * 128).decode()
VIP = {
    **dict.fromkeys(("failed", "blocked", "orphaned", "cloned"), False),
    "roles": {},
    "agent": "ocf:heartbeat:IPaddr2",
    "nodes": ["db3"],
    "active": True,
    "managed": True,
    "target_role": "",
    "parent": "",
}
SETTINGS = {"cluster_name": "other", "authkey": AUTHKEY, "totem": {"token": 5000}, "crypto_cipher": "aes128"}
MAINTENANCE_ON = "Enable maintenance mode, before daemons restart under running resources"
STOP_TO_REJOIN = "Stop the nodes that have to join again"


def edit_inventory(cluster: Simulator, edit_kind: str, index: int) -> None:
    machine = cluster.machines[index % len(cluster.machines)]
    if edit_kind == "rename":
        machine.name += "new"
    elif edit_kind == "address":
        machine.addresses[index % len(machine.addresses)] += "0"
    elif edit_kind == "links":
        for member in cluster.machines:
            member.addresses = member.addresses[:1]
    elif edit_kind == "order":
        cluster.machines.reverse()
    elif edit_kind == "add":
        number = len(cluster.machines) + 1
        cluster.machines.append(
            Machine(f"db{number}", [f"10.0.0.{number}", f"10.0.1.{number}"][: len(machine.addresses)])
        )
    else:
        cluster.variables[edit_kind] = SETTINGS[edit_kind]


EDITS = st.tuples(st.sampled_from(["rename", "address", "links", "order", "add", *SETTINGS]), st.integers(0, 3))


@given(st.integers(1, 4), st.lists(EDITS, min_size=1, max_size=3), st.integers(0, 14))
@example(3, [("rename", 1)], 0)
@example(3, [("authkey", 0), ("cluster_name", 0)], 5)
@example(2, [("authkey", 0), ("rename", 0), ("address", 1)], 4)
@example(3, [("address", 1), ("totem", 0)], 0)
def test_the_next_run_completes_any_interrupted_change(count: int, edits: list[tuple[str, int]], steps: int) -> None:
    cluster = Simulator(count)
    node_ids = [(machine, machine.node_id) for machine in cluster.machines]
    for edit_kind, index in edits:
        edit_inventory(cluster, edit_kind, index)
    cluster.run(steps)
    cluster.run()
    assert list_tasks("pacemaker", cluster.plan()) == []
    assert all(machine.node_id == number and machine.cib["resources"] == ["web0"] for machine, number in node_ids)


@pytest.mark.parametrize("edit_kind", ["links", "totem"])
def test_the_plan_after_its_first_step_is_the_rest(edit_kind: str) -> None:
    """A node that has been stopped meanwhile takes another way: the test of interrupted changes has those."""
    cluster = Simulator(3)
    edit_inventory(cluster, edit_kind, 0)
    # The next run takes the time of a watch from the saved state.
    rest = [(row.node, row.action) for row in cluster.plan().rows if not row.action.startswith("watch")]
    assert len(rest) > 2
    # A file that is written but not loaded is written again.
    for count in range(1, len(rest) + 1):
        interrupted = copy.deepcopy(cluster)
        interrupted.run(count)
        repeated = [row for row in rest[:count] if row[1] == "write corosync.conf"]
        rows = [(row.node, row.action) for row in interrupted.plan().rows if not row.action.startswith("watch")]
        assert [row for row in rows if row not in repeated] == rest[count:]


@pytest.mark.parametrize("edit_kind", ["links", "order", "add", "totem"])
def test_a_reloadable_change_restarts_nothing(edit_kind: str) -> None:
    cluster = Simulator(2)
    edit_inventory(cluster, edit_kind, 0)
    assert MAINTENANCE_ON not in list_tasks("pacemaker", cluster.run())


def test_a_reload_that_briefly_loses_the_quorum_runs_in_maintenance_mode() -> None:
    cluster = Simulator(2)
    for _ in range(2):
        edit_inventory(cluster, "add", 0)
    tasks = list_tasks("pacemaker", cluster.run())
    assert tasks.index(MAINTENANCE_ON) < tasks.index("corosync")


@settings(max_examples=150)
@given(st.data())
def test_no_leftover_of_an_old_cluster_replaces_the_cluster(data: st.DataObject) -> None:
    def draw_one(*values: Any) -> Any:
        return data.draw(st.sampled_from(values))

    cluster = Simulator(draw_one(2, 3), authkey=AUTHKEY)
    former_cluster = Simulator(
        draw_one(1, 2, 3), draw_one("x", "db"), 9, cluster_name=draw_one("lab", "former"), authkey=draw_one("", AUTHKEY)
    )
    new_machine = draw_one(*former_cluster.machines)
    new_machine.name = "db7"
    new_machine.cib["version"] = draw_one([0, 1], [0, 10], [0, 5000], [1, 0])
    new_machine.cib["checksum"] = "other"
    for name, empty_value in [("loaded", {}), ("conf", ""), ("key", "")][: draw_one(0, 1, 2, 3)]:
        setattr(new_machine, name, empty_value)
    for machine in cluster.machines[: draw_one(0, 1, 3)]:
        machine.loaded = {}
    cluster.machines.insert(draw_one(0, 3), new_machine)
    try:
        cluster.run()
    except ValidationError as error:
        errors = error.args
    else:
        errors = ()
    assert all(message.startswith("db7 has ") and "pacemaker_reset_members" in message for message in errors)
    cluster.variables["reset_members"] = ["db7"]
    cluster.run()
    assert {name for machine in cluster.machines for name in machine.cib["resources"]} == {"web0"}
    assert list_tasks("pacemaker", cluster.plan()) == []


def test_a_new_cluster_does_not_adopt_the_old_cib_of_one_machine() -> None:
    cluster = Simulator(2, "x", cluster_name="former")
    cluster.machines[:1] = [Machine(f"db{n}", [f"10.1.0.{n}", f"10.1.1.{n}"]) for n in (1, 2)]
    cluster.variables["cluster_name"] = "lab"
    with pytest.raises(
        ValidationError, match=r"x2 has the corosync.conf of another cluster .*'former' with x1, x2.* old CIB"
    ):
        cluster.plan()


def test_stopped_machines_with_new_names_and_addresses_are_identified_only_by_their_old_address() -> None:
    cluster = Simulator()
    for machine in cluster.machines:
        machine.name = f"{machine.name}new"
        machine.addresses = [f"{address}0" for address in machine.addresses]
    cluster.run(4)
    with pytest.raises(ValidationError, match="do not reset"):
        cluster.plan()
    for machine in cluster.machines:
        machine.other_addresses = [machine.addresses[0][:-1]]
    cluster.run()
    assert [(machine.node_id, machine.cib["resources"]) for machine in cluster.machines] == [
        (n, ["web0"]) for n in (1, 2, 3)
    ]


def test_a_run_recovers_from_every_outage() -> None:
    """Each machine runs, is stopped, has lost corosync.conf, or has come back with other addresses."""
    for outages in itertools.product(("runs", "stopped", "bare", "moved"), repeat=3):
        cluster = Simulator()
        for machine, outage in zip(cluster.machines, outages):
            machine.loaded = machine.loaded if outage == "runs" else {}
            machine.conf, machine.key = ("", "") if outage == "bare" else (machine.conf, machine.key)
            if outage == "moved":
                machine.addresses = [f"{address}0" for address in machine.addresses]
        cluster.run()
        assert list_tasks("pacemaker", cluster.plan()) == [], outages
        assert [(machine.node_id, machine.cib["resources"]) for machine in cluster.machines] == [
            (n, ["web0"]) for n in (1, 2, 3)
        ]


def test_a_member_that_has_missed_a_new_key_restarts_alone() -> None:
    cluster = Simulator()
    cluster.machines[0].key = AUTHKEY
    assert {row.node for row in cluster.run().rows if row.action != "change the CIB"} == {"db1"}


def test_the_newest_cib_of_a_member_wins_only_while_the_cluster_is_down() -> None:
    cluster = Simulator()
    cluster.machines[0].loaded = {}
    cluster.machines[0].cib["version"] = [0, 11]
    with pytest.raises(ValidationError, match=r"db1 has a CIB .* that would replace"):
        cluster.plan()
    cluster.machines[1].loaded = {}
    assert STOP_TO_REJOIN not in list_tasks("pacemaker", cluster.run())


WITHOUT_DB3 = {"members": ["db1", "db2"], "inventory": {"db3": {}}, "removed_members": ["db3"]}
ONLY_DB1 = {"members": ["db1"], "inventory": {"db2": {}, "db3": {}}, "removed_members": ["db2", "db3"]}
ABSENT = {"absent_members": ["db3"]}
FOREIGN = {"corosync/file/is_managed": False}
DLM = {**VIP, "agent": "ocf:pacemaker:controld"}
#: part of the refusal -> variables and states that are refused, then those that follow its advice
PRECONDITIONS: dict[str, tuple[dict[str, Any], ...]] = {
    "would fence db1": ({"cluster_name": "other"}, {"manual_stop": "stopped"}, {"cluster_name": "other"}, {}),
    "but not as corosync.service": ({}, {"units/corosync/pid": 0}, {}, {}),
    "Add the address": ({"authkey": AUTHKEY}, {"interfaces": {}}, {"authkey": AUTHKEY}, {}),
    "Correct the host name": ({}, {"host_name": "db2"}, {}, {}),
    "pacemaker_replace_config": ({}, FOREIGN, {"replace_config": True}, FOREIGN),
    "add it to pacemaker_removed_members": ({**WITHOUT_DB3, "removed_members": []}, {}, WITHOUT_DB3, {}),
    "stonith_admin --confirm db3": (WITHOUT_DB3, {"nodes/db3/unclean": True}, WITHOUT_DB3, {"nodes/db3/online": False}),
    "not in the inventory": (
        {**WITHOUT_DB3, "inventory": {}},
        {},
        {**WITHOUT_DB3, "inventory": {}},
        {"nodes/db3/online": False},
    ),
    "End the maintenance": (
        WITHOUT_DB3,
        {"resources/vip": VIP, "maintenance_mode": True},
        WITHOUT_DB3,
        {"resources/vip": VIP},
    ),
    "Start pacemaker": (WITHOUT_DB3, {"running": False, "nodes": {}}, WITHOUT_DB3, {}),
    "db3 is online": (ABSENT, {}, ABSENT, {"nodes/db3/online": False}),
    "remove fewer": (ONLY_DB1, {}, WITHOUT_DB3, {}),
    "Start these nodes first": (
        {"absent_members": ["db3"], "quorum": {"wait_for_all": True}},
        {},
        {**WITHOUT_DB3, "quorum": {"wait_for_all": True}},
        {},
    ),
    "Repair the other link": ({}, {"corosync/links_down": [[0, 2]]}, {}, {"corosync/links_down": [[1, 2]]}),
    "DLM": (
        {"authkey": AUTHKEY},
        {"resources/dlm": DLM},
        {"authkey": AUTHKEY},
        {"resources/dlm": {**DLM, "active": False}},
    ),
}


@pytest.mark.parametrize("message", PRECONDITIONS)
def test_each_precondition_passes_when_its_advice_is_followed(message: str) -> None:
    refused_variables, overrides, accepted_variables, later_overrides = PRECONDITIONS[message]
    cluster = Simulator()
    base_variables = cluster.variables
    edit_inventory(cluster, "links" if "link" in message else "totem", 0)
    cluster.variables = {**base_variables, **refused_variables}
    with pytest.raises(ValidationError, match=message):
        cluster.plan(overrides)
    cluster.variables = {**base_variables, **accepted_variables}
    assert cluster.plan(later_overrides).rows


#: part of the refusal -> the state that the members report
REPLACEMENTS = {
    "which is online. Switch the old machine off": {"nodes": {"db3": {"online": True, "unclean": False}}},
    "stonith_admin --confirm db3": {"nodes": {"db3": {"online": False, "unclean": True}}},
    "Only a running member can tell": {"running": False, "nodes": {}},
}


@pytest.mark.parametrize("message", REPLACEMENTS)
def test_a_new_machine_replaces_a_node_only_when_the_old_one_is_off(message: str) -> None:
    cluster = Simulator()
    cluster.machines[2] = Machine("db3", cluster.machines[2].addresses)
    overrides = copy.deepcopy(REPLACEMENTS[message])
    for node in overrides["nodes"].values():
        node.update(pending=False, standby=False, maintenance=False)
    with pytest.raises(ValidationError, match=f"db3 has no files of this cluster.*{message}"):
        cluster.plan(overrides)
    assert {row.node for row in cluster.run().rows if row.action != "change the CIB"} == {"db3"}
    assert (cluster.machines[2].node_id, cluster.machines[2].key) == (3, cluster.machines[0].key)


def test_an_offline_machine_is_touched_only_with_consent() -> None:
    cluster = Simulator()
    cluster.machines[2].loaded = {}
    for consent in ([], ["db3"]):
        cluster.variables.update(WITHOUT_DB3, removed_members=consent)
        plan = cluster.plan()
        assert [step.subject for step in plan.steps if step.phase.key == "remove"] == consent
        assert "remove db3 from the CIB (cannot be undone)" in [step.action for step in plan.rows]


def test_node_ids_stay_and_a_new_node_gets_one_that_no_node_has_or_had() -> None:
    cluster = Simulator()
    cluster.machines[1] = Machine("db4", ["10.0.0.4", "10.0.1.4"])
    cluster.machines.reverse()
    assert cluster.check().nodes["db1"].config["node_names"] == {"3": "db3", "4": "db4", "1": "db1"}
    for old, new, message in (
        ("nodeid: 3", "nodeid: 7", "the cluster knows it as 3. To change an id"),
        ("nodeid: 4", "nodeid: 2", "the nodeid 2 of db4 belongs to db2"),
    ):
        cluster.edit_text = lambda text, old=old, new=new: text.replace(old, new)
        with pytest.raises(ValidationError, match=message):
            cluster.plan()


@pytest.mark.parametrize(
    ("old", "new", "action"),
    [
        ("", "", "none"),
        ("    ", "\t", "write"),
        ("version: 2", "version: 2\ntoken: 5000", "reload"),
        ("logging {", "uidgid {\nuid: root\n}\nlogging {", "reload"),
        ("logging {", "system {\nsched_rr: no\n}\nlogging {", "restart"),
        ("aes256", "aes128", "restart"),
        ("10.0.1.2", "10.0.1.20", "restart"),
    ],
)
def test_the_action_follows_the_rendered_text(old: str, new: str, action: str) -> None:
    cluster = Simulator()
    cluster.edit_text = lambda text: text.replace(old, new)
    assert {config["change"]["action"] for config in collect_configs(cluster.check()).values()} == {action}


def test_a_corosync_conf_that_cannot_be_parsed_is_always_reported() -> None:
    cluster = Simulator()
    for machine in cluster.machines:
        machine.conf += "}\n"
    assert "corosync.conf is damaged" in judge(cluster.check().states)[0][0]
    assert "corosync.conf is damaged" in judge(cluster.check(FOREIGN).states)[1][0]
    with pytest.raises(ValidationError, match="pacemaker_replace_config"):
        cluster.plan(FOREIGN)


def test_every_precondition_has_a_case() -> None:
    with open(preconditions.__file__, encoding="utf-8") as file:
        # The two for a member of another cluster have their cases in pipeline/test_endings.py.
        # That for the agent mysql has its case in test_databases.py.
        assert file.read().count(" yield ") - 4 == len(PRECONDITIONS) + len(REPLACEMENTS)


#: the cause that the message has to name -> the state with that fault
FAULTS = {
    "no quorum": {"quorate": False},
    "db3 is unclean": {"nodes/db3/unclean": True},
    "db3 is offline": {"nodes/db3/online": False},
    "link 1 (10.0.1.2, port 5406)": {"corosync/links_down": [[1, 2]]},
    "pacemaker-attrd": {"missing_daemons": ["pacemaker-attrd"]},
    "cli-ban-vip": {
        "resources/vip": {**VIP, "active": False},
        "bans": [{"id": "cli-ban-vip", "resource": "vip", "node": "db1", "promoted_only": False}],
    },
    "at once": {"resources/two": {**VIP, "nodes": ["db1", "db2"]}},
    "no device": {"fencing/enabled": True},
    "enable-startup-probes": {"cib/has_probes": False},
}


def test_every_fault_fails_the_health_check_and_none_blocks_a_change() -> None:
    cluster = Simulator()
    for (fault, overrides), (other_fault, other_overrides) in itertools.combinations_with_replacement(
        FAULTS.items(), 2
    ):
        errors = "\n".join(judge(cluster.check({**overrides, **other_overrides}).states)[0])
        assert fault in errors
        assert other_fault in errors or "unclean" in fault
        plan = cluster.plan({**overrides, **other_overrides})
        assert (list_tasks("pacemaker", plan), plan.ends_with_health) == ([], True)
    edit_inventory(cluster, "address", 0)
    assert all("corosync" in list_tasks("pacemaker", cluster.plan(overrides)) for overrides in FAULTS.values())


def test_a_cluster_that_is_all_in_standby_is_not_healthy() -> None:
    overrides = {"resources/vip": {**VIP, "active": False}, **{f"nodes/db{n}/standby": True for n in (1, 2, 3)}}
    assert "in standby" in Simulator().check(overrides).states["db1"]["problems"][0]


def test_a_file_that_corosync_has_not_loaded_and_a_silent_device_are_named() -> None:
    problems = Simulator().check({"corosync/loaded/quorum.device.model": "net"}).states["db1"]["problems"]
    assert "has not loaded" in problems[0]
    assert "TCP port 5403" in problems[1]


def test_links_that_are_down_are_read() -> None:
    link = "LINK ID {} udp\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n\t\tnodeid:          2:\t{}\n"
    assert state.parse_links_down(link.format(0, "connected") + link.format(1, "disconnected")) == [[1, 2]]


def test_a_move_by_hand_blocks_only_a_move_that_contradicts_it() -> None:
    zones = ("", "Z", " +01:00", " -08:00")
    for year, zone, node, score in itertools.product((2001, 2999), zones, ("db1", "db2"), ("INFINITY", "-INFINITY")):
        constraint = fromstring(
            f'<rsc_location id="cli-x"><rule score="{score}"><expression attribute="#uname" value="{node}"/>'
            f'<date_expression operation="lt" end="{year}-01-01 10:00:00{zone}"/></rule></rsc_location>'
        )
        contradicts_move = (node, score) in (("db1", "INFINITY"), ("db2", "-INFINITY"))
        assert moves.blocks_move(constraint, "db2") == (contradicts_move and year == 2999)


@pytest.mark.parametrize("names", [("one", "node2"), ("one", "two"), ("node2", "node1")])
def test_a_renamed_node_keeps_its_constraints_and_its_plug(names: tuple[str, str], request: Any) -> None:
    cib: Element = request.getfixturevalue("live")
    references = [(element, key) for element in cib.iter() for key, value in element.items() if value == "node1"]
    assert rename_nodes(cib, dict(zip("12", names)))
    assert {element.get(key) for element, key in references} == {names[0]}
    power, spare = cib.findall(".//primitive[@class='stonith']")
    assert fencing.read_targets(power) == fencing.read_targets(spare) == set(names)
    assert f"{names[0]}:1" in elements.to_text(power)
    assert f"{names[0]}:node1" in elements.to_text(spare)
    assert find_unfenced_members(cib) == []
    assert not rename_nodes(cib, dict(zip("12", names)))


@pytest.mark.parametrize(
    ("nodes", "message"), [([], "not found"), (["node2"], "not found"), (["node1", "node2"], "twice")]
)
def test_maintenance_stays_unless_a_resource_is_where_it_was(nodes: list[str], message: str, new_cib: Element) -> None:
    status = Simulator(2, "node").check({"resources/vip": {**VIP, "nodes": ["node1"]}}).states["node1"]
    before = operations.read_placement(status, new_cib)
    operations.check_placement(before, status, new_cib)
    status["resources"]["vip"]["nodes"] = nodes
    with pytest.raises(ValidationError, match=message):
        operations.check_placement(before, status, new_cib)


@pytest.mark.parametrize("action", ["start_run_maintenance", "end_run_maintenance"])
def test_a_maintenance_of_an_operator_is_left_alone(action: str, new_cib: Element) -> None:
    assert not plan_request(Request(action), {"maintenance_mode": True}, new_cib).commands


@pytest.mark.parametrize("flag", ["online", "unclean"])
def test_a_node_that_may_still_run_is_not_removed(flag: str, new_cib: Element) -> None:
    with pytest.raises(ValidationError, match="may still run"):
        plan_request(Request("remove", "db3"), {"nodes": {"db3": {"online": False, flag: True}}}, new_cib)


@pytest.mark.parametrize(
    ("signer", "name", "is_renewed"),
    [("words\nA\nB", "pair", False), ("A\nB", "other", True), ("A\nC", "pair", True), ("", "pair", False)],
)
def test_a_certificate_that_qnetd_would_reject_is_renewed(signer: str, name: str, is_renewed: bool) -> None:
    cli = Cli(lambda arguments, _stdin: (0, "A\r\nB" if "-a" in arguments else 'Subject: "CN=pair"', ""), "")
    assert bool(check_certificate(cli, "nssdb", base64.b64encode(signer.encode()).decode(), name)) == is_renewed


@pytest.mark.parametrize("name_line", ["name: node1", "name: db3", ""])
@pytest.mark.parametrize("is_running", [True, False])
def test_the_file_of_the_package_is_nobodys_cluster(name_line: str, is_running: bool) -> None:
    """Debian's has the node node1. On Ubuntu, the node is named after the host."""
    simulator = Simulator(2)
    machine = Machine("db3", ["10.0.0.3", "10.0.1.3"])
    machine.conf = (
        "totem {\nversion: 2\ncluster_name: debian\n}\nquorum {\nprovider: corosync_votequorum\n}\n"
        f"nodelist {{\nnode {{\n{name_line}\nnodeid: 1\nring0_addr: 127.0.0.1\n}}\n}}\n"
    )
    if is_running:
        machine.loaded = parse_config(machine.conf).keys
        machine.node_id = 1
        machine.cib = {"exists": True, "version": [0, 4], "nodes": {"1": "db3"}, "cluster_name": "debian"}
    simulator.machines.append(machine)
    simulator.run()
    assert len(simulator.list_peers(machine)) == 3
