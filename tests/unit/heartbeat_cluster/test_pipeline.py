# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster from its variables to the plan of its change, and its health, on plain data: no node, and no Ansible."""

from __future__ import annotations

import re
from typing import Any

import pytest
from module_utils.common.cluster import Cluster, Plan
from module_utils.common.refusal import Refused
from module_utils.common.revision import REVISION
from module_utils.heartbeat_cluster import draft, health, plan, request, state, units
from role_defaults import defaults_of

DEFAULTS = defaults_of("heartbeat")
VIP, KEY = "192.0.2.100", "IPaddr::192.0.2.100"
GROUP = {"node": "n1", "addresses": [{"ip": VIP}]}
UNITS = [{"path": [path], "content": f"Environment={REVISION}=\n"} for path in (units.UNIT, units.METRICS)]


class Pair:
    """Nodes n1, n2, ... that run heartbeat, n1 as the holder, as the role has left them."""

    def __init__(self, size: int = 2, **variables: Any) -> None:
        self.members = [f"n{number}" for number in range(1, size + 1)]
        self.states = {name: self.running(name) for name in self.members}
        self.trial: dict[str, dict[str, Any]] = {name: {} for name in self.members}
        self.inventory: dict[str, dict[str, Any]] = {}
        self.wants(**variables)

    @staticmethod
    def idle(name: str) -> dict[str, Any]:
        """The state of a node where heartbeat does not run."""
        own = {"address": f"192.0.2.1{name[1:]}", "prefix": 24, "scope": "global", "label": "eth0"}
        network = {"interfaces": {"lo": [], "eth0": [own]}, "default_interface": "eth0"}
        return {"running": False, "held_here": [], "problems": ["heartbeat is not running here"], **network}

    def running(self, name: str, holder: str = "n1") -> dict[str, Any]:
        """The state of a member, as the module heartbeat_info tells it."""
        group = {
            "key": KEY,
            "state": "held" if name == holder else "idle",
            "holder": holder,
            "addresses": [f"{VIP}/24"],
        }
        status = {
            "schema_version": 1, "node": name, "state": "active", "cluster_hash": "1", "configuration_hash": "2",
            "peers": [{"name": peer, "state": "active"} for peer in self.members if peer != name], "groups": [group],
        }  # fmt: skip
        return {**self.idle(name), **state._answer(lambda: status, {})}

    def wants(self, *, here: dict[str, dict[str, Any]] | None = None, **variables: Any) -> None:
        """Give the cluster other variables; ``here``: those of single nodes."""
        common = {
            **DEFAULTS, "members": self.members, "group": "heartbeat", "files": UNITS, "programs": {}, "found": {},
            "vip_groups": [GROUP], **variables,
        }  # fmt: skip
        self.requests = {
            name: request.request({**common, "host": name, "node_name": name, **(here or {}).get(name, {})})
            for name in self.members
            if name not in common["absent_members"]
        }

    def cluster(self) -> Cluster:
        states = {name: self.states[name] for name in self.requests}
        return Cluster(self.members, self.requests, states, inventory=self.inventory)

    def drafts(self) -> dict[str, dict[str, Any]]:
        return draft.draft(self.cluster())

    def text(self, name: str, file: str = "ha.cf") -> str:
        """One file of a node's draft."""
        entries = self.drafts()[name]["draft"]["config"]
        return str(next(entry["content"] for entry in entries if entry["path"][0].endswith(f"/{file}")))

    def plan(self) -> Plan:
        """What the next run would do."""
        known = self.cluster()
        kinds = ("objections", "warnings_found", "reasons", "prepare", "metrics", "hazards", "ends", "foreign")
        nothing: dict[str, Any] = {
            **{kind: [] for kind in kinds},
            "departed": {},
            "new_addresses": [],
            "configuration_hash": "2",
        }
        trials = {
            name: {**nothing, "action": "none", "is_running": known.states[name]["running"], **self.trial[name]}
            for name in known.requests
        }
        return plan.plan(
            Cluster(known.members, known.requests, known.states, trials, self.inventory, drafts=self.drafts())
        )

    def steps(self) -> list[tuple[str, str, str]]:
        return [(step.node, step.does, step.clients) for step in self.plan().steps]


def refused(pair: Pair) -> str:
    with pytest.raises(Refused) as error:
        pair.plan()
    return str(error.value)


def test_a_cluster_that_is_as_wanted_needs_nothing() -> None:
    done = Pair().plan()
    assert (done.steps, done.tasks) == ([], [])


def test_a_cluster_that_is_as_wanted_and_unwell_is_looked_at_again() -> None:
    pair = Pair()
    pair.states["n2"] = pair.running("n2", holder="n2")
    assert pair.plan().tasks == ["health"]


def test_a_vip_that_another_machine_has_too_is_not_healthy() -> None:
    status = {**Pair().states["n1"]["status"], "duplicates": [{"at": "n2", "why": f"{VIP} is also on n2"}]}
    assert health.problems(status) == [f"{VIP} is also on n2"]
    assert health.problems(status, absent=["n2"]) == health.problems(status, groups=[KEY]) == []


def test_the_holder_is_not_restarted_when_its_group_has_failed_on_the_other_node() -> None:
    pair = Pair()
    pair.states["n2"]["status"]["groups"][0]["state"] = "failed"
    pair.trial["n1"] = {"action": "restart", "reasons": ["x"]}
    assert "no other node is ready to take over" in refused(pair)
    pair.trial["n2"] = pair.trial["n1"]  # this may be the change that repairs it
    assert [step[0] for step in pair.steps()] == ["n2", "n1"]


def test_new_nodes_start_together() -> None:
    pair = Pair()
    pair.states = {name: pair.idle(name) for name in pair.members}
    pair.trial = {name: {"action": "start", "prepare": ["user x"]} for name in pair.members}
    assert [step[1] for step in pair.steps()] == ["prepare", "prepare", "start", "start"]
    assert pair.plan().tasks == ["prepare", "act", "health"]


def test_the_holder_comes_last_and_hands_over() -> None:
    pair = Pair()
    pair.trial = {name: {"action": "restart", "reasons": ["x"]} for name in pair.members}
    assert pair.steps() == [("n2", "restart", "nothing"), ("n1", "restart", f"{VIP} handed over")]
    assert pair.plan().tasks == ["in_turn", "health"]
    assert pair.plan().details["gates"]["n1"]["groups"] == [KEY]


def test_an_address_that_nobody_will_have_is_told() -> None:
    pair = Pair()
    pair.trial["n1"] = {"action": "reload", "ends": [VIP]}
    assert pair.steps() == [("n1", "reload", f"{VIP} ends")]
    pair.states["n1"]["status"]["groups"][0]["addresses"].append("192.0.2.101/24")
    pair.trial["n1"]["action"] = "restart"
    assert pair.steps() == [("n1", "restart", f"192.0.2.101 handed over; {VIP} ends")]


def test_a_new_node_starts_when_all_others_know_it() -> None:
    """Before, it would take what it cannot see to be held."""
    pair = Pair()
    pair.members.append("n3")
    pair.states["n3"] = pair.idle("n3")
    pair.trial = {"n1": {"action": "reload"}, "n2": {"action": "reload"}, "n3": {"action": "start"}}
    pair.wants()
    assert [step[:2] for step in pair.steps()] == [("n2", "reload"), ("n1", "reload"), ("n3", "start")]
    # nobody can wait for it before
    assert pair.plan().details["gates"]["n1"]["absent"] == ["n3"]


def test_a_node_that_left_is_stopped_before_the_others_forget_it() -> None:
    """It would take the addresses as soon as nobody speaks to it any more."""
    pair = Pair(3)
    pair.states = {name: pair.running(name, holder="n3") for name in pair.members}
    pair.members.remove("n3")
    pair.inventory["old"] = {"node_name": "N3"}
    pair.trial = {"n1": {"departed": {"n3": "dead"}}, "n2": {"departed": {"n3": "active"}}}
    pair.wants()
    assert pair.steps()[0] == ("n3", "stop heartbeat", f"{VIP} handed over")
    assert pair.plan().tasks[0] == "departed"
    # by the name that the inventory has for it
    assert pair.plan().details["departed"] == [{"name": "n3", "state": "active", "host": "old"}]


def test_nodes_that_would_not_hear_each_other_are_not_changed_in_turn() -> None:
    pair = Pair()
    pair.trial["n1"] = {"action": "reload", "hazards": ["the cluster signs with key 1"]}
    assert "heartbeat_allow_unsafe_change=true" in refused(pair)
    pair.wants(allow_unsafe_change="yes")
    assert pair.plan().tasks == ["act", "health"]


def test_the_only_node_that_serves_is_not_restarted() -> None:
    pair = Pair()
    pair.trial["n1"] = {"action": "restart", "reasons": ["x"]}
    pair.states["n2"] = pair.idle("n2")
    assert refused(pair).startswith(f"n1 holds {KEY} and has to restart (x), but no other node is ready to take over")
    pair.wants(allow_unsafe_change=True)
    assert pair.steps()[0] == ("n1", "restart, all at once", f"{VIP} interrupted")


def test_what_a_node_objects_to_stops_the_run() -> None:
    pair = Pair()
    pair.trial["n2"] = {"objections": ["/etc/ha.d/ha.cf:7: unknown directive 'x'"]}
    assert refused(pair).startswith("n2: /etc/ha.d/ha.cf:7: unknown directive 'x'; ")


def test_a_member_that_is_down_stays_in_the_configuration() -> None:
    pair = Pair()
    pair.states["n1"] = pair.running("n1")
    pair.states["n1"]["status"]["peers"][0]["state"] = "dead"
    pair.wants(absent_members=["n2"])
    assert "Set heartbeat_link_addresses for it" in refused(pair)
    pair.inventory["n2"] = {"link_addresses": {"eth0": "192.0.2.12"}, "node_name": "Two"}
    pair.wants(absent_members=["n2"], links=[{"device": "eth0"}])
    assert {"node two", "ucast eth0 192.0.2.12"} <= set(pair.text("n1").splitlines())


def key_of(pair: Pair, name: str) -> str:
    return str(pair.drafts()[name]["authkeys"].split()[-1])


def test_the_key_of_any_member_is_taken_and_made_only_if_none_has_one() -> None:
    pair = Pair()
    drafts = pair.drafts()
    assert re.search(r"^1 sha256 [0-9a-f]{64}$", drafts["n1"]["authkeys"], re.MULTILINE)
    assert drafts["n1"]["authkeys"] == drafts["n2"]["authkeys"]
    has = {"found": {"/etc/ha.d/authkeys": "auth 1\n1 sha256 theirs\n"}}
    pair.wants(here={"n2": has})
    assert key_of(pair, "n1") == "theirs"
    pair.wants(here={"n1": {"found": {"x": "auth 1\n1 sha256 other\n"}}, "n2": has})
    assert "2 different keys in authkeys, so they are not one cluster: n1 / n2" in refused(pair)
    pair.wants(key="right", here={"n2": has})
    assert key_of(pair, "n2") == "right"


def test_a_hook_is_a_program_of_any_kind() -> None:
    pair = Pair()
    hooks = [{"name": "a", "src": "x/prog"}, {"name": "b", "content": "#!/bin/sh\n"}, {"name": "c", "state": "absent"}]
    pair.wants(notify_hooks=hooks, programs={"x/prog": "f0VMRg=="}, notify_files=[{"name": "p", "content": "secret"}])
    made = pair.drafts()["n1"]
    assert [entry["path"] for entry in made["draft"]["files"]] == [[f"/etc/ha.d/notify.d/{name}"] for name in "abc"]
    assert made["draft"]["hooks"] == {"a": True, "b": True, "c": False}
    assert "secret" not in str(made["draft"]) + str(made["secrets"])


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"members": [], "group": "wbe", "group_names": ["web"]}, "'wbe' has no hosts. .* which is one of web"),
        ({"members": ["n2", "n2"]}, "n2 is listed twice; heartbeat_members: n1 is not one of them"),
        (
            {"vip_groups": [GROUP, {"node": "n2"}]},
            r"heartbeat_vip_groups entry 2 \(n2\) has no address and no service. Give it one, or remove it$",
        ),
        ({"key": "two words"}, "heartbeat_key contains a blank"),
        ({"notify_hooks": [{"name": "x"}]}, "heartbeat_notify_hooks x: needs either src or content"),
        ({"notify_hooks": [{"name": "x.bak", "content": ""}]}, "heartbeat_notify_hooks x.bak: a name has letters"),
        ({"notify_files": [{"name": "../x", "content": ""}]}, "without a folder"),
        ({"metrics_textfile_directory": "var"}, "an absolute path"),
        ({"metrics_interval": 0}, "at least 1"),
        ({"fence_devices": [{"type": "x"}]}, "heartbeat_fence_devices entry 1: needs either file, or parameters"),
    ],
)
def test_what_is_wrong_with_one_hosts_variables_is_said(variables: dict[str, Any], words: str) -> None:
    given = {**DEFAULTS, "members": ["n1"], "group": "g", "host": "n1", "node_name": "n1", "files": [], **variables}
    with pytest.raises(Refused, match=words):
        request.request(given)


@pytest.mark.parametrize(
    "variables",
    [
        {"fence_devices": [{"type": "ipmi", "parameters": "n2 Sesame"}]},
        {"ha_cf_content": "stonith_host * ipmi n2 Sesame"},
        {"ha_cf_extra": "# stonith_host * ipmi n2 Sesame"},
        {"directives": {"stonith_host": "* ipmi n2 Sesame"}},
    ],
)
def test_a_password_in_ha_cf_is_not_in_what_nodes_log(variables: dict[str, Any]) -> None:
    made = Pair(**variables).drafts()["n1"]
    assert "stonith_host * ipmi n2 Sesame" in made["secret_ha_cf"]
    assert "Sesame" not in str(made["draft"])


def test_a_password_that_cannot_be_written_is_not_quoted() -> None:
    assert "Sesame" not in refused(Pair(fence_devices=[{"type": "ipmi", "parameters": "n2 Sesame#"}]))


def test_serial_ipv6_and_failfast_have_variables() -> None:
    links = [
        {"peer_addresses": ["fd00::2"]},
        {"type": "mcast", "group": "ff12::1"},
        {"type": "serial", "device": "/dev/x"},
    ]
    pair = Pair(links=links, pings=["fd00::9"], respawns=[{"user": "root", "command": "/x", "failfast": True}])
    text = pair.text("n1")
    assert "baud 19200\nucast6 eth0 fd00::2\nmcast6 eth0 ff12::1 694 1 0\nserial /dev/x\n" in text
    assert "ping6 fd00::9\nfailfast root /x\n" in text
    assert "a serial link needs device" in refused(Pair(links=[{"type": "serial"}]))
    assert "Give all the same" in refused(Pair(links=[links[2], {**links[2], "baud": 9600}]))


def test_a_run_ends_with_who_holds_what() -> None:
    assert health.summary(Pair(3).states) == f"n1 holds {VIP}; n2, n3 are ready to take over."


def test_a_state_is_read_until_it_is_well() -> None:
    """And a daemon that does not run is an answer."""
    answers = iter([ConnectionError("nobody listens"), {**Pair().states["n1"]["status"], "state": "up"}])

    def ask() -> dict[str, Any]:
        answer = next(answers, Pair().states["n1"]["status"])
        if isinstance(answer, Exception):
            raise answer
        return dict(answer)

    def nothing(_command: Any) -> tuple[int, str, str]:
        return 0, "", ""

    assert state.read(nothing, ask)["problems"] == ["nobody listens"]
    found = state.read(nothing, ask, wait_s=60, configuration_hash="2")
    assert (found["running"], found["problems"]) == (True, [])
    assert state.read(nothing, ask, configuration_hash="3")["problems"]


def test_a_running_linux_ha_is_left_to_the_migration() -> None:
    pair = Pair(replace_config=True)
    pair.states["n2"] = {**pair.idle("n2"), "problems": [state.LINUX_HA_RUNS]}
    assert "steadfast.ha.heartbeat_migrate" in refused(pair)


def test_a_migrated_pair_is_told_of_keep_config_before_variables_that_it_does_not_use() -> None:
    found = {"/etc/ha.d/authkeys": "auth 1\n1 sha1 thekey\n"}
    pair = Pair(found=found, links=[{"device": "eth9"}])
    assert "heartbeat_keep_config" in refused(pair)
    pair.wants(found=found, links=[{"device": "eth9"}], replace_config=True)
    assert "eth9" in refused(pair)


def test_files_of_the_operator_are_replaced_only_when_a_variable_says_so() -> None:
    pair = Pair()
    pair.trial["n2"] = {"foreign": ["/etc/ha.d/ha.cf"], "action": "reload"}
    assert "heartbeat_keep_config" in refused(pair)
    pair.wants(replace_config=True)
    assert pair.plan().steps
    pair.wants(keep_config=True, found={"/etc/ha.d/ha.cf": ""})
    assert [entry["path"] for entry in pair.drafts()["n1"]["draft"]["config"]] == [[units.UNIT]]
