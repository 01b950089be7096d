# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading a daemon's answers, planning a node's change, switching groups: plain functions on recorded answers."""

from __future__ import annotations

import copy
import json
import subprocess
import sys
from dataclasses import astuple
from pathlib import Path
from typing import Any

import pytest
from checkup_world import judge_states
from heartbeat_pair import Pair
from module_utils.daemon import __version__
from module_utils.daemon.config.ha_cf import parse_ha_cf
from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method
from module_utils.host.systemd import add_revision, parse_revision
from module_utils.programs.sources import collect_sources
from module_utils.systems.heartbeat.change import changes, validate
from module_utils.systems.heartbeat.config import zipapp
from module_utils.systems.heartbeat.config.status import get_holders, list_active_peers, list_held_groups, read_status
from module_utils.systems.heartbeat.read.state import ask_daemon
from module_utils.systems.heartbeat.rules.node import Expected, find_node_problems
from module_utils.systems.heartbeat.system import HEARTBEAT
from module_utils.systems.heartbeat.verbs import switching

RECORDED = Path(__file__).resolve().parent / "recorded"
WEB = "IPaddr::10.81.244.200/24/eth0"
PAGE = "IPaddr::10.81.244.201/24/eth0"


@pytest.fixture
def status() -> dict[str, Any]:
    """Answer of node1, recorded from a live pair: it holds WEB, node2 holds PAGE."""
    loaded: dict[str, Any] = json.loads((RECORDED / "node1.json").read_text())
    return loaded


@pytest.fixture
def peer_status() -> dict[str, Any]:
    """Answer of node2, recorded at the same time."""
    loaded: dict[str, Any] = json.loads((RECORDED / "node2.json").read_text())
    return loaded


def test_a_recorded_answer_is_read(status: dict[str, Any]) -> None:
    assert read_status(lambda _request: status) is status
    assert get_holders(status) == {WEB: "node1", PAGE: "node2"}
    assert [group["key"] for group in list_held_groups(status)] == [WEB]
    assert list_active_peers(status) == ["node2"]
    assert find_node_problems(status, Expected()) == []


def test_another_schema_is_refused(status: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match="schema version 2"):
        read_status(lambda _request: {**status, "schema_version": 2})


def test_problems_are_named_and_absent_peers_excused(status: dict[str, Any]) -> None:
    status["peers"][0]["state"] = "dead"
    status["groups"][1]["holder"] = None
    assert find_node_problems(status, Expected()) == [
        "node1 sees node2 as dead, not active",
        f"node1 knows no holder of group {PAGE}",
    ]
    assert find_node_problems(status, Expected(["node2"])) == [f"node1 knows no holder of group {PAGE}"]


def list_cluster_problems(*statuses: dict[str, Any]) -> list[str]:
    """Return what the rules say of who holds what."""
    states = {
        status["node"]: {**Pair.make_idle("n1"), **ask_daemon(lambda _request, s=status: s, Expected()), "pid": 7}
        for status in statuses
    }
    rules = ("two-holders", "no-holder", "running-configs-differ")
    return [finding.text for finding in judge_states(HEARTBEAT, states).errors if finding.rule in rules]


def test_a_healthy_pair_has_no_disagreement(status: dict[str, Any], peer_status: dict[str, Any]) -> None:
    assert list_cluster_problems(status, peer_status) == []


def test_two_holders_are_found(status: dict[str, Any], peer_status: dict[str, Any]) -> None:
    peer_status["groups"][0].update(state="held", holder="node2")
    found = list_cluster_problems(status, peer_status)
    assert f"group {WEB} is held by 2 nodes at once: node1, node2" in found
    assert any("disagree about the holder" in sentence for sentence in found)


def test_no_holder_and_different_configurations_are_found(status: dict[str, Any], peer_status: dict[str, Any]) -> None:
    status["groups"][0]["state"] = "idle"
    peer_status["cluster_hash"] = "another"
    found = list_cluster_problems(status, peer_status)
    assert f"group {WEB} is held by none of the nodes asked" in found
    assert any("different configurations" in sentence for sentence in found)


def test_the_holder_may_be_an_absent_member(status: dict[str, Any]) -> None:
    status["peers"][0]["state"] = "dead"
    assert list_cluster_problems(status) == []


class Daemon:
    """Answers like the daemon of node1; moves a group some polls after it was asked to."""

    def __init__(self, status: dict[str, Any], polls: int = 2, refusal: str = "") -> None:
        self.status = copy.deepcopy(status)
        self.polls = polls
        self.refusal = refusal
        self.requests: list[dict[str, Any]] = []
        self.now = 0.0

    def ask(self, request: Any) -> dict[str, Any]:
        self.requests.append(dict(request))
        if request["command"] != "status":
            return {"ok": not self.refusal, "text": self.refusal or "under way"}
        if len(self.requests) > 1:
            self.polls -= 1
        if self.polls == 0:
            for group in self.status["groups"]:
                if group["key"] == self.requests[1].get("key"):
                    group.update(holder="node2" if self.requests[1]["command"] == "standby" else "node1")
                    group["state"] = "idle" if group["holder"] == "node2" else "held"
        return copy.deepcopy(self.status)

    def sleep(self, seconds: float) -> None:
        self.now += seconds

    def switch(self, group: str, node: str, *, dry_run: bool = False) -> switching.Outcome:
        return switching.switch_groups(
            self.ask, group, node, timeout_s=5, dry_run=dry_run, clock=lambda: self.now, sleep=self.sleep
        )


@pytest.mark.parametrize(
    ("group", "node", "command", "holders"),
    [
        (WEB, "node2", {"command": "standby", "scope": "group", "key": WEB}, ("node1", "node2")),
        (PAGE, "node1", {"command": "takeover", "scope": "group", "key": PAGE}, ("node2", "node1")),
        (PAGE, "NODE1", {"command": "takeover", "scope": "group", "key": PAGE}, ("node2", "node1")),
    ],
)
def test_a_group_is_moved_with_exactly_these_requests(
    status: dict[str, Any], group: str, node: str, command: dict[str, str], holders: tuple[str, str]
) -> None:
    daemon = Daemon(status)
    outcome = daemon.switch(group, node)
    assert daemon.requests == [{"command": "status"}, command, {"command": "status"}, {"command": "status"}]
    assert (outcome.changed, outcome.before, outcome.after) == (True, {group: holders[0]}, {group: holders[1]})


def test_a_group_that_is_there_already_is_left_alone(status: dict[str, Any]) -> None:
    daemon = Daemon(status)
    assert daemon.switch(WEB, "node1") == switching.Outcome(False, {WEB: "node1"}, {WEB: "node1"})
    assert daemon.requests == [{"command": "status"}]


def test_a_dry_run_only_reads_the_status(status: dict[str, Any]) -> None:
    daemon = Daemon(status)
    outcome = daemon.switch("all", "node2", dry_run=True)
    assert outcome == switching.Outcome(True, {WEB: "node1", PAGE: "node2"}, {WEB: "node2", PAGE: "node2"})
    assert daemon.requests == [{"command": "status"}]


def test_a_move_that_takes_too_long_says_what_to_do(status: dict[str, Any]) -> None:
    daemon = Daemon(status, polls=1000)
    with pytest.raises(TimeoutError, match=r"not at node2 after 5 s.*hbctl status"):
        daemon.switch(WEB, "node2")
    assert 5 <= daemon.now < 5 + 2 * switching.INTERVAL_S


def test_a_group_that_still_starts_is_waited_for(status: dict[str, Any]) -> None:
    (web,) = [group for group in status["groups"] if group["key"] == WEB]
    web.update(holder="node2", state="taking")
    assert switching.list_unfinished(status, [WEB], "node2") == [f"group {WEB} is with node2 (taking here)"]
    assert switching.list_unfinished(status, [PAGE], "node2") == []


def test_with_three_nodes_the_holder_cannot_choose_the_target(status: dict[str, Any]) -> None:
    """Heartbeat's standby says only who leaves: the third node could get it."""
    status["peers"].append({**status["peers"][0], "name": "node3"})
    with pytest.raises(switching.SwitchError, match="with more than two nodes, node1 can't choose who gets group"):
        Daemon(status).switch(WEB, "node2")


def test_a_node_is_emptied_whoever_gets_what_it_holds(status: dict[str, Any]) -> None:
    """With three nodes, too, and also when the others know the group by another name."""
    status["peers"].append({**status["peers"][0], "name": "node3"})
    daemon = Daemon(status)
    outcome = daemon.switch("all", "")
    assert daemon.requests[1:3] == [{"command": "standby", "scope": "group", "key": WEB}, {"command": "status"}]
    assert (outcome.changed, outcome.after[WEB]) == (True, "node2")
    assert Daemon(status).switch("all", "", dry_run=True).after == {WEB: None, PAGE: "node2"}
    for peer in status["peers"]:
        peer["state"] = "dead"
    with pytest.raises(switching.SwitchError, match="sees no other node as active"):
        Daemon(status).switch("all", "")


@pytest.mark.parametrize("target", ["", "node2"])
@pytest.mark.parametrize("seen_as", ["active", "up", "dead"])
def test_a_peer_that_has_just_started_is_waited_for(status: dict[str, Any], seen_as: str, target: str) -> None:
    """It is active by its own word up to a keepalive before the holder knows that."""

    class Late(Daemon):
        def sleep(self, seconds: float) -> None:
            super().sleep(seconds)
            if self.refusal and self.now >= 1:
                self.status["peers"][0]["state"] = "active"
                self.refusal = ""
                self.requests = []
                self.polls = 2

    status["peers"][0]["state"] = seen_as
    daemon = Late(status, polls=1000, refusal=f"{WEB}: no peer is able to take it")
    assert daemon.switch(WEB, target).after == {WEB: "node2"}


def test_a_refusal_is_passed_on(status: dict[str, Any]) -> None:
    with pytest.raises(switching.SwitchError, match="peer is busy"):
        Daemon(status, refusal="peer is busy").switch(WEB, "node2")


@pytest.mark.parametrize(
    ("group", "node", "peer", "complaint"),
    [
        ("IPaddr::1.2.3.4", "node2", "active", "has no group"),
        (WEB, "node3", "active", "not a node of this cluster"),
        (WEB, "node2", "dead", "does not see node2 as active"),
    ],
)
def test_an_impossible_move_is_refused(
    status: dict[str, Any], group: str, node: str, peer: str, complaint: str
) -> None:
    status["peers"][0]["state"] = peer
    with pytest.raises(switching.SwitchError, match=complaint):
        Daemon(status).switch(group, node)


NONE = "none"
RELOAD = "reload"
RESTART = "restart"


@pytest.mark.parametrize(
    ("found", "action"),
    [
        (validate.Daemon(True, {}, False, "h"), NONE),
        (validate.Daemon(False, {}, True, None), "start"),
        (validate.Daemon(True, {"ha.cf": RELOAD}, False, "h"), RELOAD),
        (validate.Daemon(True, {"ha.cf": RELOAD, "unit": RESTART}, False, "h"), RESTART),
        # written earlier, never loaded
        (validate.Daemon(True, {}, False, "old"), RELOAD),
        (validate.Daemon(True, {}, True, "h"), RESTART),
        (validate.Daemon(True, {}, False, None), RESTART),
        (validate.Daemon(True, {}, False, "h", ["it does not call the hook x"]), RELOAD),
    ],
)
def test_the_action_depends_on_the_state_of_the_daemon(found: validate.Daemon, action: str) -> None:
    decided, reasons = validate.decide_action(found, "h")
    assert decided == action
    assert bool(reasons) is (action != NONE)


def make_configuration(media: str, active: int, *keys: tuple[int, str]) -> Configuration:
    parsed = parse_ha_cf(f"node a b\nkeepalive 1\ndeadtime 5\n{media}\n", file="ha.cf", node_name="a")
    assert parsed.settings is not None
    ring = KeyRing(active, tuple(Key(number, Method.SHA1, secret.encode()) for number, secret in keys))
    return Configuration(parsed.settings, ring, ())


ETH0 = "ucast eth0 192.0.2.2"
ETH1 = "ucast eth1 192.0.2.2"
PORT = "udpport 700\nucast eth0 192.0.2.2"


@pytest.mark.parametrize(
    ("old", "new", "hazards"),
    [
        ((ETH0, 1, (1, "secretx")), (ETH0, 1, (1, "secretx")), 0),
        # the three steps of a key change, and the jump that would make nodes deaf
        ((ETH0, 1, (1, "secretx")), (ETH0, 1, (1, "secretx"), (2, "secrety")), 0),
        ((ETH0, 1, (1, "secretx"), (2, "secrety")), (ETH0, 2, (1, "secretx"), (2, "secrety")), 0),
        ((ETH0, 2, (1, "secretx"), (2, "secrety")), (ETH0, 2, (2, "secrety")), 0),
        ((ETH0, 1, (1, "secretx")), (ETH0, 1, (1, "secrety")), 2),
        ((ETH0, 1, (1, "secretx")), (ETH0, 2, (1, "secretx"), (2, "secrety")), 1),
        # links: adding is fine, replacing is not
        ((ETH0, 1, (1, "secretx")), (f"{ETH0}\n{ETH1}", 1, (1, "secretx")), 0),
        ((ETH0, 1, (1, "secretx")), (ETH1, 1, (1, "secretx")), 1),
        ((ETH0, 1, (1, "secretx")), (PORT, 1, (1, "secretx")), 1),
        (("mcast eth0 225.0.0.1 694 1 0", 1, (1, "secretx")), ("mcast eth0 225.0.0.2 694 1 0", 1, (1, "secretx")), 1),
    ],
)
def test_split_brain_risks_of_key_and_link_changes(old: Any, new: Any, hazards: int) -> None:
    found = changes.find_split_brain_risks(make_configuration(*old), make_configuration(*new))
    assert len(found) == hazards
    assert not any("secret" in sentence for sentence in found)


def test_a_key_is_revoked_when_its_secret_leaves_the_file() -> None:
    one, both = make_configuration(ETH0, 1, (1, "secretx")), make_configuration(ETH0, 1, (1, "secretx"), (2, "secrety"))
    assert [changes.revokes_key(one, both), changes.revokes_key(both, one)] == [False, True]


def test_the_revision_tells_units_and_daemons_apart() -> None:
    unit = "[Service]\nRestart=always\n"
    told = {parse_revision(add_revision(text, sha)) for text in (unit, unit + "x") for sha in ("1", "2")}
    assert len(told) == 4
    assert "" not in told
    assert parse_revision("[Service]") == ""
    assert add_revision(unit, "1").startswith(unit)


def test_the_zipapp_has_the_whole_daemon_and_depends_on_nothing_but_the_sources(project: Path) -> None:
    sources = zipapp.find_sources()
    plugins = project / "plugins"
    assert {str(path.relative_to(plugins)) for path in plugins.glob("module_utils/daemon/**/*.py")} <= set(sources)
    assert zipapp.build_zipapp(sources) == zipapp.build_zipapp(dict(reversed(sources.items())))


def test_two_daemons_have_two_versions_and_tell_them(tmp_path: Path) -> None:
    sources = zipapp.find_sources()
    versions = []
    for number in range(2):
        content, version = astuple(zipapp.build_zipapp(sources))
        (tmp_path / "heartbeat.pyz").write_bytes(content)
        told = subprocess.run(
            [sys.executable, tmp_path / "heartbeat.pyz", "version"], capture_output=True, text=True, check=True
        )
        assert told.stdout == f"heartbeat (steadfast.ha) {version}\n"
        versions.append(version)
        sources["module_utils/daemon/daemon.py"] = f"# {number}\n".encode()
    assert [version.split("+")[0] for version in versions] == [__version__] * 2
    assert versions[0] != versions[1]


def test_missing_sources_are_reported() -> None:
    with pytest.raises(FileNotFoundError, match="installed completely"):
        collect_sources("daemon.missing")


@pytest.mark.parametrize(
    ("before", "after", "is_safe"),
    [
        ("serial /dev/ttyS0", "serial /dev/ttyS0", True),
        ("serial /dev/ttyS0", "baud 9600\nserial /dev/ttyS0", False),
        ("ucast eth0 192.0.2.2", "ucast6 eth0 2001:db8::2", False),
    ],
)
def test_serial_and_ipv6_links_are_compared_too(before: str, after: str, is_safe: bool) -> None:
    ring = KeyRing(1, (Key(1, Method.SHA256, b"x"),))
    old, new = (Configuration(parse_ha_cf(f"node a b\n{links}\n").draft, ring, ()) for links in (before, after))
    assert bool(changes.find_split_brain_risks(old, new)) is not is_safe
