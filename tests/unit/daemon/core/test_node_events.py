# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node as a function: quiet events, pauses, leftovers, commands, reloads, reports."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Service
from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.core.ownership import BrokenInvariant, State
from module_utils.daemon.core.reload import Reloaded
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import (
    Announce,
    Exit,
    PeerStatusChanged,
    ReleaseGroup,
    StopAnnouncing,
    StopServices,
    TakeGroup,
)
from module_utils.daemon.protocol.events import (
    CarrierChanged,
    Command,
    GroupReport,
    LinkAlive,
    PingAnswered,
    ProcessResumed,
    Stage,
    Tick,
    Verb,
)

from simulator.samples import VIP, WEB, build_sample, build_sample_groups

# --- quiet events -----------------------------------------------------------------------------------------


def test_a_keepalive_that_tells_nothing_new_costs_nothing(kit: Any) -> None:
    node = kit.start_pair("n2")
    kit.drive(node, 300 * MS)
    before = node.next_deadline()
    assert node.handle(kit.build_event("n1", kit.build_holder_status(node)), 301 * MS) == ()
    assert node.handle(LinkAlive("n1", "eth1"), 302 * MS) == ()
    assert node.next_deadline() == before
    assert "link-up" in kit.list_codes(node.handle(LinkAlive("n1", "eth2"), 303 * MS))


@pytest.mark.parametrize("dt", ["", "xyz", "-1", "f" * 20000, "1_0", " 1"])
def test_an_invalid_dead_time_falls_back_to_ours(kit: Any, dt: str) -> None:
    node = kit.start_node()
    node.handle(kit.build_event("n2", kit.build_status(dt=dt)), MS)
    (peer,) = [peer for peer in node.snapshot(MS)["peers"] if peer["name"] == "n2"]
    assert json.dumps(peer)
    assert "peer-dead" in kit.list_codes(kit.drive(node, 1100 * MS))


def test_ping_answers(kit: Any) -> None:
    node = kit.start_node(build_sample(pings=("gateway",)))
    effects = node.handle(PingAnswered("gateway"), MS)
    assert PeerStatusChanged("gateway", "ping") in effects
    assert node.handle(PingAnswered("gateway"), 2 * MS) == ()
    assert node.snapshot(MS)["pings"] == [{"name": "gateway", "state": "ping"}]
    node.handle(kit.build_event("n2", kit.build_status()), 3 * MS)
    assert "ping-dead" in kit.list_codes(kit.drive(node, 1100 * MS))


def test_carrier_changes_are_logged_once(kit: Any) -> None:
    node = kit.start_node()
    assert "carrier-down" in kit.list_codes(node.handle(CarrierChanged("eth0", False), MS))
    assert "carrier-down" not in kit.list_codes(node.handle(CarrierChanged("eth0", False), 2 * MS))
    assert "carrier-up" in kit.list_codes(node.handle(CarrierChanged("eth0", True), 3 * MS))


def test_reports_that_mean_nothing_are_ignored(kit: Any) -> None:
    node = kit.start_alone()
    assert "report-ignored" in kit.list_codes(node.handle(GroupReport(VIP, Stage.STOPPED), 2001 * MS))
    assert node.get_group_state(VIP) is State.HELD
    assert node.get_group_state("10.9.9.9") is None
    node.handle(GroupReport("10.9.9.9", Stage.STARTED), 2002 * MS)


def test_an_address_that_comes_up_unasked_is_taken_down(kit: Any) -> None:
    node = kit.start_node()
    assert ReleaseGroup(VIP) in node.handle(GroupReport(VIP, Stage.ADDRESSES_UP), MS)


# --- pauses -----------------------------------------------------------------------------------------------


def test_after_a_pause_nothing_is_said_before_two_keepalives(kit: Any) -> None:
    node = kit.start_alone()
    effects = node.handle(ProcessResumed(3000), 5000 * MS)
    assert "woke" in kit.list_codes(effects)
    assert effects[:2] == (StopAnnouncing(VIP), StopAnnouncing(WEB))
    effects = kit.drive(node, 5399 * MS)
    assert kit.list_sent(effects) == []
    effects = kit.drive(node, 5400 * MS)
    assert Announce(VIP) in effects
    assert kit.list_sent(effects)


def test_a_late_event_counts_as_a_pause(kit: Any) -> None:
    node = kit.start_pair("n1")
    effects = node.handle(Tick(), 3000 * MS)
    assert "woke" in kit.list_codes(effects)
    assert not any(isinstance(effect, TakeGroup) for effect in effects)
    assert kit.get_peer_state(node, "n2") == "active"


def test_a_group_whose_services_still_start_is_announced_after_a_pause(kit: Any) -> None:
    node = kit.start_alone()
    node.handle(GroupReport(WEB, Stage.ADDRESS_LOST), 2001 * MS)
    node.handle(GroupReport(WEB, Stage.ADDRESSES_UP), 2002 * MS)
    assert node.get_group_state(WEB) is State.TAKING
    assert StopAnnouncing(WEB) in node.handle(ProcessResumed(3000), 5000 * MS)
    assert Announce(WEB) in kit.drive(node, 5400 * MS)


def test_a_group_that_is_being_given_is_not_announced(kit: Any) -> None:
    """The host is informed, also when there are no services to stop."""
    node = kit.start_alone()
    node.handle(kit.build_event("n2", kit.build_status()), 2100 * MS)
    effects = node.handle(Command(Verb.STANDBY, request=1), 2101 * MS)
    assert node.get_group_state(VIP) is node.get_group_state(WEB) is State.GIVING
    assert StopAnnouncing(VIP) in effects
    assert StopServices(WEB) in effects


def test_a_short_pause_only_restarts_the_clocks(kit: Any) -> None:
    node = kit.start_pair("n1")
    kit.drive(node, 900 * MS)
    effects = node.handle(ProcessResumed(100), 990 * MS)
    assert kit.list_sent(node.handle(Tick(), 1100 * MS))
    assert kit.get_peer_state(node, "n2") == "active"
    assert "woke" in kit.list_codes(effects)


def test_a_paused_holder_yields_to_its_successor_before_it_speaks(kit: Any) -> None:
    node = kit.start_alone()
    node.handle(ProcessResumed(3000), 5000 * MS)
    effects = node.handle(kit.build_event("n2", kit.build_holder_status(node, claim=9)), 5001 * MS)
    assert {effect for effect in effects if isinstance(effect, ReleaseGroup)} == {ReleaseGroup(VIP), ReleaseGroup(WEB)}
    assert kit.list_sent(effects) == []


# --- leftovers, commands, reload --------------------------------------------------------------------------


def test_leftovers_are_swept_when_a_peer_holds(kit: Any) -> None:
    node = CoreNode("n1", build_sample(), leftover_keys=frozenset({VIP}), now=0)
    assert "group-found" in kit.list_codes(node.start(0))
    effects = node.handle(kit.build_event("n2", kit.build_holder_status(node)), MS)
    assert ReleaseGroup(VIP) in effects


def test_leftovers_are_adopted_within_a_second(kit: Any) -> None:
    node = kit.start_node(build_sample(initdead_ms=60_000), leftover_keys=frozenset({VIP}))
    assert TakeGroup(VIP) not in kit.drive(node, 999 * MS)
    assert TakeGroup(VIP) in kit.drive(node, 1000 * MS)


def test_shutdown_sends_shutdone_and_answers(kit: Any) -> None:
    node = kit.start_alone()
    node.handle(Command(Verb.SHUTDOWN, request=5), 2001 * MS)
    effects = [
        *node.handle(GroupReport(VIP, Stage.STOPPED), 2002 * MS),
        *node.handle(GroupReport(WEB, Stage.STOPPED), 2003 * MS),
    ]
    assert [message.get("st") for message in kit.list_sent(tuple(effects), "shutdone")] == ["dead"]
    assert effects[-1] == Exit()
    assert node.snapshot(2003 * MS)["state"] == "leaving"
    again = node.handle(Command(Verb.SHUTDOWN, request=6), 2004 * MS)
    assert [(effect.request, effect.ok) for effect in again if hasattr(effect, "request")] == [(6, True)]
    refused = node.handle(Command(Verb.STANDBY, request=7), 2005 * MS)
    assert [(effect.request, effect.ok) for effect in refused if hasattr(effect, "request")] == [(7, False)]


def test_a_reload_must_keep_this_node(kit: Any) -> None:
    node = kit.start_node(build_sample(3), "n3")
    with pytest.raises(BrokenInvariant):
        node.handle(Reloaded(build_sample(2)), MS)


def test_reload_releases_what_vanished_and_starts_what_is_new_in_a_group(kit: Any) -> None:
    node = kit.start_alone()
    richer = replace(
        build_sample_groups()[0], resources=(*build_sample_groups()[0].resources, Service("squid", text="squid"))
    )
    effects = node.handle(Reloaded(build_sample(groups=(richer,))), 2100 * MS)
    assert ReleaseGroup(WEB) in effects
    assert TakeGroup(VIP) in effects
    assert "reloaded" in kit.list_codes(effects)
    node.handle(GroupReport(WEB, Stage.STOPPED), 2101 * MS)
    assert node.get_group_state(WEB) is None


def test_mistakes_of_the_caller_are_noticed(kit: Any) -> None:
    with pytest.raises(BrokenInvariant):
        CoreNode("unknown", build_sample(), now=0)
    node = kit.start_node()
    with pytest.raises(BrokenInvariant):
        node.start(1)
    node.handle(Tick(), 5)
    with pytest.raises(BrokenInvariant):
        node.handle(Tick(), 4)


# --- reports ----------------------------------------------------------------------------------------------


def test_the_snapshot_is_json_and_complete(kit: Any) -> None:
    node = kit.start_alone()
    report = json.loads(json.dumps(node.snapshot(3000 * MS)))
    assert set(report) >= {
        *("schema_version", "node", "state", "uptime_ms", "dialect", "peers", "pings", "groups"),
        *("rscstatus", "last_move"),
    }
    assert report["schema_version"] == 1
    assert report["uptime_ms"] == 3000
    assert report["rscstatus"] == "all"
    assert report["groups"][1] == {
        "checks": [],
        "key": WEB,
        "preferred": "n2",
        "state": "held",
        "holder": "n1",
        "holders": ["n1"],
        "claim": 1,
        "addresses": ["10.0.0.8/24 dev eth0"],
        "addresses_here": True,
        "services": [{"name": "httpd", "id": "655f5c6e", "state": "unknown"}],
        "resources": ["10.0.0.8", "httpd"],
        "why": "everything runs",
        "since_ms": 1000,
        "failback_in_ms": None,
    }
    assert report["peers"][0]["last_heard_ms"] is None
    assert report["last_move"]["ago_ms"] == 1000


@pytest.mark.parametrize(
    ("held", "company", "expected"),
    [
        ((VIP, WEB), True, "all"),
        ((VIP,), True, "local"),
        ((WEB,), True, "foreign"),
        ((), True, "none"),
    ],
)
def test_rscstatus(kit: Any, held: tuple[str, ...], company: bool, expected: str) -> None:
    node = kit.start_alone()
    for key in {VIP, WEB} - set(held):
        node._context.table.states[key].state = State.IDLE
        node._context.table.states[key].has_addresses = False
    assert node.snapshot(3000 * MS)["rscstatus"] == expected


def test_rscstatus_without_foreign_groups_depends_on_live_peers(kit: Any) -> None:
    node = kit.start_node(build_sample(groups=build_sample_groups()[:1]))
    kit.drive(node, 2000 * MS)
    assert node.snapshot(2000 * MS)["rscstatus"] == "all"
    node.handle(kit.build_event("n2", kit.build_status()), 2001 * MS)
    assert node.snapshot(2001 * MS)["rscstatus"] == "local"


def test_a_conflict_is_reported_with_the_holder_that_stays(kit: Any) -> None:
    node = kit.start_alone()
    node.handle(kit.build_event("n2", kit.build_holder_status(node, claim=0, echo="0.1")), 2001 * MS)
    group = node.snapshot(2001 * MS)["groups"][0]  # type: ignore[index]
    assert (group["holder"], group["holders"]) == ("n1", ["n1", "n2"])
    # It has held the group for longer, so we let go.
    node.handle(kit.build_event("n2", kit.build_holder_status(node, claim=0, version=2, held_ms=60_000)), 2002 * MS)
    group = node.snapshot(2002 * MS)["groups"][0]  # type: ignore[index]
    assert (group["holder"], group["holders"]) == ("n2", ["n2"])
