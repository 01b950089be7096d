# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A group from its variables to the plan of its change, and its health, on plain data: no node, and no Ansible."""

from __future__ import annotations

import copy
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.common.cluster import Cluster, Plan
from module_utils.common.refusal import Refused
from module_utils.keepalived import draft, health, plan, request, state, syntax
from module_utils.keepalived.trial import Found, outcome
from role_defaults import defaults_of

ROOT = Path(__file__).resolve().parents[3]
DEFAULTS = defaults_of("keepalived")
WEB = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": "192.0.2.100", "prefix": 24}]}
DB = {"name": "db", "virtual_router_id": 51, "network": "192.0.2.0/24"}


class Group:
    """Nodes n1, n2, ... that run keepalived, n1 as the master, as the role has left them."""

    def __init__(self, size: int = 3, **variables: Any) -> None:
        self.members = [f"n{number}" for number in range(1, size + 1)]
        self.states = {name: self.idle(name) for name in self.members}
        self.conf = dict.fromkeys(self.members, "")
        self.trial: dict[str, dict[str, Any]] = {name: {} for name in self.members}
        self.inventory: dict[str, dict[str, Any]] = {}
        self.wants(**variables)
        self.runs(*self.members)

    @staticmethod
    def idle(name: str) -> dict[str, Any]:
        """The state of a node where keepalived does not run."""
        own = {"address": f"192.0.2.1{name[1:]}", "prefix": 24, "scope": "global"}
        return {
            "running": False, "pid": 0, "is_enabled": False, "config_file": state.CONFIG, "is_foreign": False,
            "is_edited": False, "shared_hash": "", "maintenance_file": "", "is_in_maintenance": False, "instances": {},
            "neighbours": {}, "interfaces": {"lo": [], "eth0": [own]}, "default_interface": "eth0", "macs": [name],
            "moving": [], "held_here": [], "members": [],
            "problems": ["keepalived.service does not run"],
        }  # fmt: skip

    def wants(self, *, here: dict[str, dict[str, Any]] | None = None, **variables: Any) -> None:
        """Give the group other variables; ``here``: those of single nodes."""
        common = {
            **DEFAULTS,
            "instances": [WEB],
            "members": self.members,
            "group": "keepalived",
            "files": [],
            **variables,
        }
        self.requests = {
            name: request.request({**common, "host": name, "router_id": name, **(here or {}).get(name, {})})
            for name in self.members
            if name not in common["absent_members"]
        }

    def runs(self, *names: str) -> None:
        """Let nodes run what is wanted of them; the first member is the master."""
        drafts = self.drafts()
        for name in names:
            self.conf[name] = drafts[name]["config"]
            is_master = name == self.members[0]
            moving = state.moving(syntax.parse(self.conf[name]))
            entry = {"state": "master" if is_master else "backup", "virtual_router_id": 51, "addresses": moving}
            self.states[name].update(
                running=True, pid=7, is_enabled=True, shared_hash="1", instances={"web": entry}, moving=moving,
                problems=[],
                held_here=["web"] if is_master else [], neighbours={} if is_master else dict.fromkeys(moving, "n1"),
            )  # fmt: skip

    def cluster(self) -> Cluster:
        states = {name: self.states[name] for name in self.requests}
        return Cluster(self.members, self.requests, states, inventory=self.inventory)

    def drafts(self) -> dict[str, dict[str, Any]]:
        return draft.draft(self.cluster())

    def plan(self) -> Plan:
        """What the next run would do."""
        known = self.cluster()
        trials = {}
        for name, wanted in self.drafts().items():
            given = self.trial[name]
            found = Found(self.states[name]["pid"] > 0, self.conf[name], given.get("restart_for", []), False)
            rest = {"prepare": [], "objections": [], "strangers": [], "is_installed": True, **given}
            rest = {"new_addresses": [], "unknown_services": [], "warnings_found": [], **rest}
            trials[name] = {**rest, **outcome(found, wanted["config"])}
        return plan.plan(Cluster(known.members, known.requests, known.states, trials, self.inventory))

    def steps(self) -> list[tuple[str, str]]:
        return [(step.node, step.does) for step in self.plan().steps]


def refused(group: Group) -> str:
    with pytest.raises(Refused) as error:
        group.plan()
    return str(error.value)


def test_a_group_that_is_as_wanted_needs_nothing() -> None:
    done = Group().plan()
    assert (done.steps, done.tasks) == ([], [])


def test_a_group_that_is_as_wanted_and_unwell_is_looked_at_again() -> None:
    group = Group()
    group.states["n2"]["problems"] = ["nobody answers at 192.0.2.100"]
    assert group.plan().tasks == ["health"]


def test_new_nodes_start_together() -> None:
    group = Group()
    group.states = {name: group.idle(name) for name in group.members}
    assert group.steps() == [("n1", "start"), ("n2", "start"), ("n3", "start")]
    assert group.plan().tasks == ["together", "health"]
    group.trial["n2"] = {"is_installed": False, "prepare": ["user x"]}
    assert group.plan().tasks == ["prepare", "tested", "together", "health"]


def test_a_reload_goes_through_the_nodes_and_the_master_comes_last() -> None:
    group = Group()
    group.wants(priority_step=5)
    assert group.steps() == [("n2", "reload"), ("n3", "reload"), ("n1", "reload")]
    assert {step.clients for step in group.plan().steps} == {"nothing"}
    assert group.plan().tasks == ["in_turn", "health"]
    assert group.plan().details["gates"]["n1"] == {"holds": ["web"]}


def test_a_restart_of_the_master_tells_what_clients_notice() -> None:
    group = Group()
    group.trial["n1"]["restart_for"] = ["the settings of its unit have changed"]
    (step,) = group.plan().steps
    assert (step.node, step.does, step.clients) == ("n1", "restart", "web moves, up to 0.8 s")


def test_an_address_that_nobody_will_have_is_told() -> None:
    group = Group()
    group.wants(instances=[{**WEB, "name": "other", "addresses": [{"ip": "192.0.2.101"}]}])
    assert [step.clients for step in group.plan().steps] == ["nothing", "nothing", "web ends"]


def test_a_new_node_starts_when_all_others_know_it() -> None:
    """Before, they do not speak to it, and it would take the address beside the master."""
    group = Group(2)
    group.members.append("n3")
    group.states["n3"], group.conf["n3"], group.trial["n3"] = group.idle("n3"), "", {}
    group.wants()
    assert group.steps() == [("n2", "reload"), ("n1", "reload"), ("n3", "start")]


def test_a_node_alone_gets_a_second_one() -> None:
    group = Group(1)
    group.members.append("n2")
    group.states["n2"], group.conf["n2"], group.trial["n2"] = group.idle("n2"), "", {}
    group.wants()
    assert group.steps() == [("n1", "reload"), ("n2", "start")]


def test_a_node_that_left_is_stopped_before_the_others_forget_it() -> None:
    """It would take the addresses as soon as nobody speaks to it any more."""
    group = Group()
    for name in group.members:
        group.states[name]["members"] = ["n1", "n2", "n3"]
    group.members.remove("n3")
    group.wants()
    assert group.steps() == [("n3", "stop keepalived"), ("n2", "reload"), ("n1", "reload")]
    assert group.plan().details["departed"] == [{"name": "n3", "host": "n3", "state": "unknown"}]


def test_what_others_would_drop_goes_to_all_at_once() -> None:
    group = Group()
    group.wants(instances=[{**WEB, "addresses": [*WEB["addresses"], {"ip": "192.0.2.101"}]}])
    assert group.plan().tasks == ["together", "health"]
    group.trial["n3"]["restart_for"] = ["x"]
    assert "Make them in two runs" in refused(group)
    group.wants(instances=group.requests["n1"]["instances"], allow_unsafe_change="true")
    assert group.plan().tasks == ["together", "health"]


def test_nodes_that_would_not_hear_each_other_are_not_changed_in_turn() -> None:
    group = Group()
    group.wants(instances=[{**WEB, "virtual_router_id": 52}])
    assert "keepalived_allow_unsafe_change=true" in refused(group)
    assert "web changes virtual_router_id" in refused(group)


def test_the_only_node_that_serves_is_not_restarted() -> None:
    group = Group(2)
    group.trial["n1"]["restart_for"] = ["x"]
    group.states["n2"]["is_in_maintenance"] = True
    assert refused(group).startswith("n1 holds web and has to restart (x), but no other node is ready to take over")


def test_a_configuration_of_somebody_else_is_not_replaced() -> None:
    """Written by hand, without a line ``version``, which means 2."""
    group = Group()
    for name in group.members:
        group.conf[name] = group.conf[name].partition("\n\n")[2].replace("    version 2\n", "")
        group.states[name]["is_foreign"] = True
    group.states["n1"]["moving"] = ["192.0.2.100", "192.0.2.120"]
    assert "It moves 192.0.2.100, 192.0.2.120. To replace it, set keepalived_replace_config=true" in refused(group)
    group.wants(replace_config=True)
    assert group.steps() == [("n2", "reload"), ("n3", "reload"), ("n1", "reload")]


def test_what_keepalived_and_strangers_say_stops_the_run() -> None:
    group = Group()
    group.wants(priority_step=5)
    group.trial["n2"]["objections"] = ["(Line 7) Unknown keyword 'x'"]
    group.trial["n3"]["strangers"] = ["192.0.2.7 advertises 51"]
    assert refused(group) == (
        "n2: keepalived does not accept its configuration: (Line 7) Unknown keyword 'x'; 192.0.2.7 advertises 51"
    )


def test_a_vip_that_is_a_nodes_own_address_is_refused() -> None:
    group = Group()
    group.wants(instances=[{**WEB, "addresses": [{"ip": "192.0.2.12"}], "mode": "multicast"}])
    assert "192.0.2.12 is on eth0 of n2 already, and keepalived did not put it there" in refused(group)


def test_a_vip_that_keepalived_has_left_behind_is_no_nodes_own() -> None:
    group = Group()
    left = {"address": "192.0.2.100", "prefix": 24, "scope": "global"}
    group.states["n2"]["interfaces"]["eth0"].append(left)
    assert group.plan().steps == []


def test_an_interface_that_a_node_lacks_is_named() -> None:
    group = Group()
    group.wants(here={"n2": {"instances": [{**WEB, "interface": "eth9"}]}})
    assert refused(group) == "keepalived_instances web: n2 has no interface 'eth9'; did you mean 'eth0'?"
    group.wants(
        instances=[{**WEB, "interface": "eth9"}],
        global_options={"dynamic_interfaces": True},
        addresses={"eth9": "192.0.2.9"},
    )
    assert group.drafts()


def test_a_shared_router_id_on_one_segment_is_found() -> None:
    group = Group()
    other = {**WEB, "name": "other", "addresses": [{"ip": "192.0.2.101"}]}
    group.wants(instances=[WEB, other])
    assert refused(group) == "other and web have the same virtual_router_id 51 on one segment"
    group.wants(instances=[WEB, {**other, "virtual_router_id": 52}])
    assert group.drafts()


@pytest.mark.parametrize(
    ("changes", "is_refused"),
    [
        ({}, True),
        # a host that only has the variables, because all have them
        ({"group_names": ["clients"]}, False),
        ({"group_names": [], "members": ["x"]}, True),
        ({"instances": [{**DB, "network": "203.0.113.0/24"}]}, False),
        # IPv4 and IPv6 count apart
        ({"instances": [{**DB, "addresses": [{"ip": "::9"}]}]}, False),
    ],
)  # fmt: skip
def test_a_router_id_of_another_group_on_the_segment_is_found(changes: dict[str, Any], is_refused: bool) -> None:
    group = Group()
    theirs = {"group": "databases", "group_names": ["databases"],
              "instances": [DB]}  # fmt: skip
    group.inventory["x"] = {**theirs, **changes}
    if is_refused:
        assert "web and db of x, which is in another group, have the same virtual_router_id 51" in refused(group)
    else:
        assert group.plan().steps == []


def test_a_member_that_is_down_stays_in_the_configuration() -> None:
    group = Group()
    group.inventory["n3"] = {"addresses": {"web": "192.0.2.13"}, "group_names": ["keepalived"]}
    group.wants(absent_members=["n3"])
    assert group.steps() == []
    del group.inventory["n3"]
    assert "nobody knows the address of n3" in refused(group)


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"members": [], "group": "wbe"}, "the inventory group 'wbe' has no hosts"),
        ({"members": ["n2", "n2"]}, "n2 is listed twice; keepalived_members: n1 is not one of them"),
        ({"absent_members": ["n9"]}, "n9 is not one of keepalived_members"),
        ({"instances": [{**WEB, "virtual_router_id": 300}]}, "between 1 and 255, not 300"),
        ({"instances": [WEB, {**WEB, "name": "b"}]}, "192.0.2.100 is listed twice"),
    ],
)
def test_what_is_wrong_with_one_hosts_variables_is_said(variables: dict[str, Any], words: str) -> None:
    given = {**DEFAULTS, "instances": [WEB], "members": ["n1"], "group": "g", "host": "n1", "files": [], **variables}
    with pytest.raises(Refused, match=words):
        request.request(given)


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"instances": [{**WEB, "auth": {"password": "123456789"}}]}, "first 8 characters"),
        ({"instances": [{**WEB, "version": 3, "auth": {"password": "x"}}]}, "no authentication"),
        ({"sysctl": {}}, "never takes a VIP"),
        ({"instances": [{**WEB, "auth": {"password": "12345678"}}]}, ""),
    ],
)
def test_what_works_otherwise_than_it_looks_is_warned_about(variables: dict[str, Any], words: str) -> None:
    group = Group()
    group.wants(**variables)
    warnings = group.requests["n1"]["warnings"]
    assert bool(warnings) == bool(words)
    assert all(words in sentence for sentence in warnings)


def test_a_run_ends_with_who_holds_what() -> None:
    group = Group()
    group.states["n3"]["is_in_maintenance"] = True
    assert health.summary(group.states) == "n1 holds web (192.0.2.100); n2 is ready to take over; n3 is drained."


def example(name: str) -> tuple[dict[str, Any], list[str]]:
    """An inventory's variables and members."""
    folder = ROOT / "inventories" / name
    given = yaml.safe_load((folder / "group_vars/keepalived.yml").read_text(encoding="utf-8"))
    hosts = yaml.safe_load((folder / "hosts.yml").read_text(encoding="utf-8"))["all"]["children"]["keepalived"]["hosts"]
    return {key.replace("keepalived_", "", 1): value for key, value in given.items()}, list(hosts)


def drafted(name: str, network: str, device: str) -> dict[str, str]:
    """Each member's keepalived.conf in an example."""
    variables, members = example(name)
    states = {}
    for number, member in enumerate(members, 1):
        states[member] = copy.deepcopy(Group.idle(f"n{number}"))
        entries = [
            {"address": f"{network}.1{number}", "prefix": 24, "scope": "global"},
            {"address": f"2001:db8::1{number}", "prefix": 64, "scope": "global"},
        ]
        states[member].update(interfaces={device: entries}, default_interface=device)
    common = {**DEFAULTS, "members": members, "group": "keepalived", "files": [], **variables}
    requests = {name: request.request({"router_id": name, **common, "host": name}) for name in members}
    assert {sentence for one in requests.values() for sentence in one["warnings"]} == set()
    return {name: found["config"] for name, found in draft.draft(Cluster(members, requests, states)).items()}


def block(text: str, header: str) -> syntax.Tree:
    found = syntax.value_of([item for item in syntax.parse(text) if not isinstance(item, str)], header)
    assert isinstance(found, list), text
    return found


def test_the_tutorial_does_the_same_job() -> None:
    texts = drafted("keepalived_tutorial", "192.168.188", "ens33")
    for me, role, priority in (("a", "MASTER", "100"), ("b", "BACKUP", "90")):
        assert [item for item in block(texts[me], "vrrp_instance VI_1") if item[0] != "track_file"] == [
            f"state {role}",
            "interface ens33",
            "virtual_router_id 51",
            "version 2",
            f"priority {priority}",
            "advert_int 1",
            ("authentication", ["auth_type PASS", "auth_pass aminglin"]),
            ("virtual_ipaddress", ["192.168.188.100"]),
            "promote_secondaries",
            ("track_script", ["chk_nginx"]),
        ]
        assert block(texts[me], "vrrp_script chk_nginx") == [
            'script "/usr/libexec/keepalived/steadfast-check nginx.service"',
            "interval 3",
        ]
        assert block(texts[me], "global_defs") == [
            "script_user keepalived_script",
            ("notification_email", ["admin@example.com"]),
            "notification_email_from keepalived@example.com",
            "smtp_server 127.0.0.1",
            "smtp_connect_timeout 30",
            "router_id LVS_DEVEL",
            "enable_script_security",
        ]


@pytest.mark.parametrize("name", ["keepalived_pair", "keepalived_haproxy"])
def test_the_other_examples_can_be_written(name: str) -> None:
    assert all("vrrp_instance" in text for text in drafted(name, "192.0.2", "eth0").values())
