# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from dataclasses import replace

import pytest
from module_utils.daemon.config.model import Bcast, PingNode
from module_utils.daemon.core.peers.membership import ACTIVE, DEAD, INIT, MAX_DEATHS, PING, UP, Membership, Timeouts
from module_utils.daemon.protocol.clock import MS, find_earliest, to_ms

from simulator.samples import build_sample


@pytest.fixture(name="members")
def _members() -> Membership:
    """n1's view of n2, n3 and two ping nodes; deadtime 1 s, initdead 2 s."""
    settings = build_sample(3, pings=("gateway",)).settings
    pings = (*settings.pings, PingNode("farm", ("10.0.0.1", "10.0.0.2"), "ping_group"))
    return Membership("n1", replace(settings, pings=pings), 0)


def record_heartbeat(members: Membership, name: str, now: int, dt_ms: int | None = None) -> None:
    members.record_status(name, ACTIVE, dt_ms, now, restarted=False)


def test_no_peer_is_alive_at_first(members: Membership) -> None:
    assert [peer.status for peer in members.peers.values()] == [INIT, INIT]
    assert members.list_alive() == ()
    assert not members.is_complete()
    assert members.next_deadline() == 2000 * MS


def test_initdead_is_the_limit_for_who_was_never_heard(members: Membership) -> None:
    assert members.apply_timeouts(2000 * MS - 1) == Timeouts()
    assert members.apply_timeouts(2000 * MS) == Timeouts(("n2", "n3"), (), ("gateway", "farm"))
    assert members.is_complete()
    assert members.apply_timeouts(9000 * MS) == Timeouts()
    assert members.next_deadline() is None
    assert members.peers["n2"].deaths == []  # it has not flapped, it never came


def test_the_dead_time_is_the_peers_own(members: Membership) -> None:
    record_heartbeat(members, "n2", 100 * MS, 300)
    record_heartbeat(members, "n3", 100 * MS)  # without dt our own deadtime counts
    assert members.apply_timeouts(400 * MS - 1).peers == ()
    assert members.apply_timeouts(400 * MS).peers == ("n2",)
    assert members.apply_timeouts(1100 * MS).peers == ("n3",)
    assert members.get_deadtime_ns() == 1000 * MS


def test_the_shortest_dead_time_in_force(members: Membership) -> None:
    record_heartbeat(members, "n2", 0, 300)
    assert members.get_deadtime_ns() == 300 * MS


def test_links_live_by_packets_and_die_by_the_dead_time(members: Membership) -> None:
    record_heartbeat(members, "n2", 0, 300)
    assert members.record_packet("n2", "eth1", 0)
    assert not members.record_packet("n2", "eth1", 10 * MS)
    assert members.record_packet("n2", "eth2", 200 * MS)
    record_heartbeat(members, "n2", 200 * MS, 300)
    assert members.next_deadline() == 310 * MS
    assert members.apply_timeouts(310 * MS).links == (("n2", "eth1"),)
    assert members.apply_timeouts(311 * MS).links == ()
    assert members.record_packet("n2", "eth1", 400 * MS)
    assert not members.record_packet("unknown", "eth1", 0)


def test_silence_is_reported_except_for_the_first_status(members: Membership) -> None:
    assert members.record_status("n2", UP, 300, 1500 * MS, restarted=False) == (INIT, 0)
    assert members.record_status("n2", UP, 300, 1700 * MS, restarted=False) == (UP, 200 * MS)
    assert members.record_status("n2", UP, 300, 1900 * MS, restarted=True) == (UP, 0)


def test_a_death_is_remembered_unless_it_was_announced(members: Membership) -> None:
    record_heartbeat(members, "n2", 0)
    record_heartbeat(members, "n3", 0)
    members.peers["n3"].has_left = True
    members.apply_timeouts(1000 * MS)
    assert members.peers["n2"].deaths == [1000 * MS]
    assert members.peers["n3"].deaths == []
    for second in range(2, 60):
        record_heartbeat(members, "n2", second * 1000 * MS - 1)
        members.apply_timeouts(second * 2000 * MS)
    assert len(members.peers["n2"].deaths) == MAX_DEATHS


def test_a_restart_resets_the_times_of_a_peer(members: Membership) -> None:
    record_heartbeat(members, "n2", 100)
    record_heartbeat(members, "n2", 200)
    assert (members.peers["n2"].alive_since_ns, members.peers["n2"].active_since_ns) == (100, 100)
    members.peers["n2"].has_left = True
    members.record_status("n2", ACTIVE, None, 300, restarted=True)
    assert (members.peers["n2"].alive_since_ns, members.peers["n2"].active_since_ns) == (300, 300)
    assert not members.peers["n2"].has_left


def test_ping_nodes(members: Membership) -> None:
    assert members.count_pings_up() == 0
    assert members.record_ping_reply("gateway", 0)
    assert not members.record_ping_reply("gateway", 1)
    assert members.record_ping_reply("10.0.0.2", 0)  # any member speaks for its group
    assert not members.record_ping_reply("10.9.9.9", 0)
    assert members.count_pings_up() == 2
    assert members.pings["farm"].status == PING
    assert members.apply_timeouts(1000 * MS).pings == ("farm",)
    assert members.pings["gateway"].status == PING
    assert members.apply_timeouts(1000 * MS + 1).pings == ("gateway",)
    assert members.pings["gateway"].status == DEAD


def test_a_local_pause_does_not_count_as_peer_silence(members: Membership) -> None:
    record_heartbeat(members, "n2", 0)
    members.record_packet("n2", "eth1", 0)
    members.record_ping_reply("gateway", 0)
    members.restart_clocks(5000 * MS)
    assert members.apply_timeouts(5999 * MS) == Timeouts()
    judged = members.apply_timeouts(6000 * MS)
    assert (judged.peers, judged.links, judged.pings) == (("n2",), (("n2", "eth1"),), ("gateway",))


def test_a_new_configuration_keeps_who_stays(members: Membership) -> None:
    record_heartbeat(members, "n2", 0)
    members.reconfigure(build_sample(2, pings=("other",)).settings, 100)
    assert [peer.name for peer in members.list_alive()] == ["n2"]
    assert list(members.pings) == ["other"]
    assert members.get_rank("n1") == 0
    assert members.get_rank("n3") == 2


def test_clock_helpers() -> None:
    assert find_earliest([None, 5, 3]) == 3
    assert find_earliest([None]) is None
    assert to_ms(1_999_999) == 1


def test_a_link_that_is_taken_out_of_ha_cf_is_forgotten(members: Membership) -> None:
    media = (Bcast("eth0", 694), Bcast("eth1", 694))
    members.reconfigure(replace(members.settings, media=media), 0)
    for link in ("eth0", "eth1", "spare0"):
        members.record_packet("n2", link, 0)
    members.reconfigure(replace(members.settings, media=media[:1]), 1)
    assert list(members.peers["n2"].links) == ["eth0", "spare0"]
