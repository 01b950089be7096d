# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From variables and states to the plan. Each kind of fault has a test that searches for more of its kind."""

from __future__ import annotations

import base64
import contextlib
import itertools
from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from module_utils.common.refusal import Refused
from module_utils.pacemaker import fencing, gates, health, live, operate, state, tree, trial
from module_utils.pacemaker.renaming import rename
from module_utils.pacemaker.tools import Tools
from pacemaker_world import Machine, World

KEY = base64.b64encode(b"k" * 128).decode()
VIP = {
    **dict.fromkeys(("failed", "blocked", "orphaned", "cloned"), False),
    "agent": "ocf:heartbeat:IPaddr2",
    "nodes": ["db3"],
    "active": True,
    "managed": True,
    "target_role": "",
    "in": "",
}
SETTINGS = {"cluster_name": "other", "authkey": KEY, "totem": {"token": 5000}, "crypto_cipher": "aes128"}


def edit(world: World, what: str, place: int) -> None:
    one = world.machines[place % len(world.machines)]
    if what == "rename":
        one.name += "new"
    elif what == "address":
        one.addresses[place % len(one.addresses)] += "0"
    elif what == "links":
        for each in world.machines:
            each.addresses = each.addresses[:1]
    elif what == "order":
        world.machines.reverse()
    elif what == "add":
        number = len(world.machines) + 1
        world.machines.append(Machine(f"db{number}", [f"10.0.0.{number}", f"10.0.1.{number}"][: len(one.addresses)]))
    else:
        world.variables[what] = SETTINGS[what]


EDITS = st.tuples(st.sampled_from(["rename", "address", "links", "order", "add", *SETTINGS]), st.integers(0, 3))


@given(st.integers(1, 4), st.lists(EDITS, min_size=1, max_size=3), st.integers(0, 14))
@example(3, [("rename", 1)], 0)
@example(3, [("authkey", 0), ("cluster_name", 0)], 5)
@example(2, [("authkey", 0), ("rename", 0), ("address", 1)], 4)
@example(3, [("address", 1), ("totem", 0)], 0)
def test_any_change_is_done_wherever_its_first_run_ends(count: int, edits: list[tuple[str, int]], steps: int) -> None:
    world = World(count)
    numbers = [(one, one.number) for one in world.machines]
    for what, place in edits:
        edit(world, what, place)
    world.run(steps)
    world.run()
    assert world.plan().tasks == []
    assert all(one.number == number and one.cib["resources"] == ["web0"] for one, number in numbers)


@pytest.mark.parametrize("what", ["links", "order", "add", "totem"])
def test_what_a_reload_can_do_restarts_nothing(what: str) -> None:
    world = World(2)
    edit(world, what, 0)
    assert "hold" not in world.run().tasks


def test_a_reload_that_takes_the_quorum_for_a_moment_is_done_in_maintenance_mode() -> None:
    world = World(2)
    for _ in range(2):
        edit(world, "add", 0)
    assert world.run().tasks[0] == "hold"


@settings(max_examples=150)
@given(st.data())
def test_no_former_life_replaces_the_cluster(data: st.DataObject) -> None:
    def one_of(*values: Any) -> Any:
        return data.draw(st.sampled_from(values))

    world = World(one_of(2, 3), authkey=KEY)
    former = World(one_of(1, 2, 3), one_of("x", "db"), 9, cluster_name=one_of("lab", "former"), authkey=one_of("", KEY))
    new = one_of(*former.machines)
    new.name, new.cib["version"] = "db7", one_of([0, 1], [0, 10], [0, 5000], [1, 0])
    new.cib["checksum"] = "other"
    for name, nothing in [("loaded", {}), ("conf", ""), ("key", "")][: one_of(0, 1, 2, 3)]:
        setattr(new, name, nothing)
    for one in world.machines[: one_of(0, 1, 3)]:
        one.loaded = {}
    world.machines.insert(one_of(0, 3), new)
    try:
        world.run()
    except Refused as error:
        said = error.args
    else:
        said = ()
    assert all(sentence.startswith("db7 has ") and "pacemaker_reset_members" in sentence for sentence in said)
    world.variables["reset_members"] = ["db7"]
    world.run()
    assert {name for one in world.machines for name in one.cib["resources"]} == {"web0"}
    assert world.plan().tasks == []


def test_a_new_cluster_does_not_take_over_what_one_machine_brings() -> None:
    world = World(2, "x", cluster_name="former")
    world.machines[:1] = [Machine(f"db{n}", [f"10.1.0.{n}", f"10.1.1.{n}"]) for n in (1, 2)]
    world.variables["cluster_name"] = "lab"
    with pytest.raises(Refused, match=r"x2 has the corosync.conf of another cluster .*'former' with x1, x2.* old CIB"):
        world.plan()


def test_stopped_machines_with_new_names_and_addresses_are_known_by_their_old_address_or_asked_about() -> None:
    world = World()
    for one in world.machines:
        one.name, one.addresses = f"{one.name}new", [f"{address}0" for address in one.addresses]
    world.run(4)
    with pytest.raises(Refused, match="do not reset"):
        world.plan()
    for one in world.machines:
        one.others = [one.addresses[0][:-1]]
    world.run()
    assert [(one.number, one.cib["resources"]) for one in world.machines] == [(n, ["web0"]) for n in (1, 2, 3)]


def test_every_outage_has_a_way_out() -> None:
    """Each machine runs, is stopped, has lost corosync.conf, or has come back with other addresses."""
    for fates in itertools.product(("runs", "stopped", "bare", "moved"), repeat=3):
        world = World()
        for one, fate in zip(world.machines, fates):
            one.loaded = one.loaded if fate == "runs" else {}
            one.conf, one.key = ("", "") if fate == "bare" else (one.conf, one.key)
            one.addresses = [address + "0" * (fate == "moved") for address in one.addresses]
        world.run()
        assert world.plan().tasks == [], fates
        assert [(one.number, one.cib["resources"]) for one in world.machines] == [(n, ["web0"]) for n in (1, 2, 3)]


def test_a_member_that_has_missed_a_new_key_restarts_alone() -> None:
    world = World()
    world.machines[0].key = KEY
    assert {step.node for step in world.run().steps} == {"db1"}


def test_the_newest_cib_of_a_member_wins_only_while_the_cluster_is_down() -> None:
    world = World()
    world.machines[0].loaded, world.machines[0].cib["version"] = {}, [0, 11]
    with pytest.raises(Refused, match=r"db1 has a CIB .* that would replace"):
        world.plan()
    world.machines[1].loaded = {}
    assert "reset" not in world.run().tasks


TWO = {"members": ["db1", "db2"], "inventory": {"db3": {}}}
ONE = {"members": ["db1"], "inventory": {"db2": {}, "db3": {}}}
ABSENT = {"absent_members": ["db3"]}
DLM = {**VIP, "agent": "ocf:pacemaker:controld"}
#: words of the refusal -> variables and states that close the gate, then those that open it as the words say
GATES: dict[str, tuple[dict[str, Any], ...]] = {
    "Add the address": ({"authkey": KEY}, {"interfaces": {}}, {"authkey": KEY}, {}),
    "Correct the host name": ({}, {"host_name": "db2"}, {}, {}),
    "pacemaker_replace_config": ({}, {"corosync/conf": "a: b"}, {"replace_config": True}, {"corosync/conf": "a: b"}),
    "stonith_admin --confirm db3": (TWO, {"nodes/db3/unclean": True}, TWO, {"nodes/db3/online": False}),
    "not in the inventory": ({**TWO, "inventory": {}}, {}, {**TWO, "inventory": {}}, {"nodes/db3/online": False}),
    "End the maintenance": (TWO, {"resources/vip": VIP, "maintenance_mode": True}, TWO, {"resources/vip": VIP}),
    "Start pacemaker": (TWO, {"running": False, "nodes": {}}, TWO, {}),
    "db3 is online": (ABSENT, {}, ABSENT, {"nodes/db3/online": False}),
    "remove fewer": (ONE, {}, TWO, {}),
    "Bring that back": (
        {"absent_members": ["db3"], "quorum": {"wait_for_all": True}},
        {},
        {**TWO, "quorum": {"wait_for_all": True}},
        {},
    ),
    "Repair the other link": ({}, {"corosync/links_down": [[0, 2]]}, {}, {"corosync/links_down": [[1, 2]]}),
    "DLM": ({"authkey": KEY}, {"resources/dlm": DLM}, {"authkey": KEY}, {"resources/dlm": {**DLM, "active": False}}),
}


@pytest.mark.parametrize("words", GATES)
def test_each_gate_opens_as_its_message_says(words: str) -> None:
    closing, seen, opening, seen_then = GATES[words]
    world = World()
    usual = world.variables
    edit(world, "links" if "link" in words else "totem", 0)
    world.variables = {**usual, **closing}
    with pytest.raises(Refused, match=words):
        world.plan(seen)
    world.variables = {**usual, **opening}
    assert world.plan(seen_then).tasks[-1] == "health"


def test_no_gate_is_missing_in_that_table() -> None:
    with open(gates.__file__, encoding="utf-8") as file:
        assert file.read().count(" yield ") == len(GATES)


#: what is wrong -> the cause that the message has to name
FAULTS = {
    "no quorum": {"quorate": False},
    "db3 is unclean": {"nodes/db3/unclean": True},
    "db3 is offline": {"nodes/db3/online": False},
    "link 1 (10.0.1.2, port 5406)": {"corosync/links_down": [[1, 2]]},
    "pacemaker-attrd": {"missing_daemons": ["pacemaker-attrd"]},
    "cli-ban-vip": {"resources/vip": {**VIP, "active": False}, "bans": [{"id": "cli-ban-vip", "resource": "vip"}]},
    "at once": {"resources/two": {**VIP, "nodes": ["db1", "db2"]}},
    "no device": {"fencing/enabled": True},
    "enable-startup-probes": {"cib/has_probes": False},
}


def test_no_run_is_green_while_something_is_wrong_and_no_fault_blocks_a_change() -> None:
    world = World()
    for (one, seen), (other, more) in itertools.combinations_with_replacement(FAULTS.items(), 2):
        cluster = world.drafted({**seen, **more})
        said = "\n".join(health.complaints(cluster.states, cluster.members))
        assert one in said
        assert other in said or "unclean" in one
        assert world.plan({**seen, **more}).tasks == ["health"]
    edit(world, "address", 0)
    assert all("corosync" in world.plan(seen).tasks for seen in FAULTS.values())


def test_a_cluster_that_is_all_in_standby_is_not_healthy() -> None:
    seen = {"resources/vip": {**VIP, "active": False}, **{f"nodes/db{n}/standby": True for n in (1, 2, 3)}}
    assert "in standby" in World().drafted(seen).states["db1"]["problems"][0]


def test_a_file_that_corosync_has_not_loaded_and_a_silent_device_are_named() -> None:
    problems = World().drafted({"corosync/loaded/quorum.device.model": "net"}).states["db1"]["problems"]
    assert "has not loaded" in problems[0]
    assert "TCP port 5403" in problems[1]


def test_links_that_are_down_are_read() -> None:
    link = "LINK ID {} udp\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n\t\tnodeid:          2:\t{}\n"
    assert state.links_down(link.format(0, "connected") + link.format(1, "disconnected")) == [[1, 2]]


@pytest.mark.parametrize("name", ["authkey", "hacluster_password", "cluster_name"])
def test_a_number_where_text_is_meant_works_or_is_refused_by_name(name: str) -> None:
    with pytest.raises(Refused, match=name) if name == "authkey" else contextlib.nullcontext():
        drafted = World(**{name: 1234567890123456}).drafted().drafts["db1"]
        assert "1234567890123456" in drafted["password"] + drafted["content"]


def test_no_secret_is_among_the_logged_arguments_of_the_trial() -> None:
    world = World(authkey=KEY, hacluster_password="horse", secrets={"power": {"password": "horse"}})
    assert not any(secret in str(world.drafted().drafts["db1"]["trial"]) for secret in (KEY, "horse"))


def test_a_move_by_hand_is_in_the_way_only_while_it_says_something_else() -> None:
    zones = ("", "Z", " +01:00", " -08:00")
    for year, zone, node, score in itertools.product((2001, 2999), zones, ("db1", "db2"), ("INFINITY", "-INFINITY")):
        entry = fromstring(
            f'<rsc_location id="cli-x"><rule score="{score}"><expression attribute="#uname" value="{node}"/>'
            f'<date_expression operation="lt" end="{year}-01-01 10:00:00{zone}"/></rule></rsc_location>'
        )
        is_against = (node, score) in (("db1", "INFINITY"), ("db2", "-INFINITY"))
        assert operate.is_in_the_way(entry, "db2") == (is_against and year == 2999)


@pytest.mark.parametrize("names", [("one", "node2"), ("one", "two"), ("node2", "node1")])
def test_a_renamed_node_keeps_its_constraints_and_its_plug(names: tuple[str, str], request: Any) -> None:
    cib: Element = request.getfixturevalue("live")
    places = [(one, key) for one in cib.iter() for key, value in one.items() if value == "node1"]
    assert rename(cib, dict(zip("12", names)))
    assert {one.get(key) for one, key in places} == {names[0]}
    power, spare = cib.findall(".//primitive[@class='stonith']")
    assert fencing.targets(power) == fencing.targets(spare) == set(names)
    assert f"{names[0]}:1" in tree.written(power)
    assert f"{names[0]}:node1" in tree.written(spare)
    assert live.unfenced(cib) == []
    assert not rename(cib, dict(zip("12", names)))


@pytest.mark.parametrize(
    ("nodes", "words"), [([], "not found"), (["node2"], "not found"), (["node1", "node2"], "twice")]
)
def test_maintenance_stays_unless_a_resource_is_where_it_was(nodes: list[str], words: str, new_cib: Element) -> None:
    found = World(2, "node").drafted({"resources/vip": {**VIP, "nodes": ["node1"]}}).states["node1"]
    before = operate.placement(found, new_cib)
    operate.refuse_lost(before, found, new_cib)
    found["resources"]["vip"]["nodes"] = nodes
    with pytest.raises(Refused, match=words):
        operate.refuse_lost(before, found, new_cib)


@pytest.mark.parametrize("action", ["hold", "release"])
def test_a_maintenance_of_an_operator_is_left_alone(action: str, new_cib: Element) -> None:
    assert operate.decide(action, "", "", {"maintenance_mode": True}, new_cib) == operate.Step()


@pytest.mark.parametrize("flag", ["online", "unclean"])
def test_a_node_that_may_still_run_is_not_forgotten(flag: str, new_cib: Element) -> None:
    with pytest.raises(Refused, match="may still run"):
        operate.decide("forget", "db3", "", {"nodes": {"db3": {flag: True}}}, new_cib)


@pytest.mark.parametrize(
    ("signer", "name", "is_renewed"),
    [("words\nA\nB", "pair", False), ("A\nB", "other", True), ("A\nC", "pair", True), ("", "pair", False)],
)
def test_a_certificate_that_qnetd_would_not_take_is_renewed(signer: str, name: str, is_renewed: bool) -> None:
    tools = Tools(lambda arguments, _stdin: (0, "A\r\nB" if "-a" in arguments else 'Subject: "CN=pair"', ""), "")
    assert bool(trial.certificate(tools, base64.b64encode(signer.encode()).decode(), name)) == is_renewed
