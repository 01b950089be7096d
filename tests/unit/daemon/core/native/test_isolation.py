# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a silent peer counts as dead. deadtime 1 s, initdead 2 s; the groups' interface is eth0, the link's is
eth1."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.daemon.core.context import Context
from module_utils.daemon.core.native.isolation import MAX_STABLE_WAIT_NS, IsolationDetector
from module_utils.daemon.protocol.clock import MS, SECOND

from simulator.samples import build_sample


class Harness:
    """A node with its peer n2, and the time."""

    def __init__(self, **options: Any) -> None:
        self.context = Context("n1", build_sample(**options), 0)
        self.asked_again: list[int] = []
        self.harness = IsolationDetector(self.context, self._due)
        self.group = self.context.configuration.groups[0]

    def _due(self, at: int) -> bool:
        self.asked_again.append(at)
        return self.context.now >= at

    def at(self, ms: int) -> Harness:
        self.context.now = ms * MS
        return self

    def heard(self) -> Harness:
        self.context.membership.record_status("n2", "active", 1000, self.context.now, False)
        return self

    def judged(self) -> Harness:
        self.context.membership.apply_timeouts(self.context.now)
        return self

    def carrier(self, up: bool, device: str = "eth0") -> Harness:
        self.context.carrier_lost = self.context.carrier_lost - {device} if up else self.context.carrier_lost | {device}
        self.harness.on_carrier_changed(device, up)
        return self

    def cut_off(self) -> bool:
        return self.harness.check_cut_off(self.group)


def test_a_peer_that_dies_while_the_cable_is_in_is_dead() -> None:
    assert not Harness().at(9000).heard().at(10_000).judged().cut_off()


def test_without_carrier_and_for_a_dead_time_after_it_nothing_is_known() -> None:
    harness = Harness().at(9000).heard().carrier(False).at(10_000).judged()
    assert harness.cut_off()
    assert harness.at(50_000).cut_off()
    assert harness.carrier(True).cut_off()
    assert harness.at(50_999).cut_off()
    assert not harness.at(51_000).cut_off()


def test_a_peer_that_is_heard_in_spite_of_it_is_believed() -> None:
    assert not Harness().at(9000).carrier(False).heard().cut_off()


def test_the_cable_of_the_heartbeat_link_alone_does_not_count() -> None:
    """A direct cable loses its carrier when the other node loses its power."""
    assert not Harness().at(9000).heard().carrier(False, "eth1").at(10_000).judged().cut_off()


def test_a_lone_node_need_not_wait_after_a_short_interruption() -> None:
    """Its peer was dead before, and could not have started and taken anything meanwhile."""
    harness = Harness().at(9000).heard().at(20_000).judged().carrier(False).at(20_500)
    assert harness.cut_off()
    assert not harness.carrier(True).cut_off()
    harness.at(30_000).carrier(False).at(32_000).carrier(True)
    assert harness.cut_off()


def test_flapping_does_not_make_a_peer_known_to_be_dead() -> None:
    harness = Harness().at(9000).heard().carrier(False)
    for ms in range(10_000, 20_000, 1000):
        harness.at(ms).judged().carrier(True)
        assert harness.cut_off()
        harness.at(ms + 500).carrier(False)


def test_ping_nodes_tell_isolation_from_death() -> None:
    harness = Harness(pings=("gateway",)).at(9000).heard()
    harness.context.membership.record_ping_reply("gateway", 9000 * MS)
    harness.at(10_000).judged()
    assert harness.cut_off()
    harness.context.membership.record_ping_reply("gateway", 9900 * MS)
    assert not harness.cut_off()
    assert harness.at(30_000).cut_off()
    assert harness.at(10**9).cut_off()  # who cannot hear is never entitled
    assert harness.harness.list_warning_codes() == ("cut-off",)


def test_ping_nodes_that_were_gone_while_the_peer_was_heard_tell_nothing() -> None:
    harness = Harness(pings=("gateway",))
    harness.context.membership.record_ping_reply("gateway", 9000 * MS)
    harness.at(10_001).heard().at(11_001).judged()
    assert not harness.cut_off()
    assert harness.harness.list_warning_codes() == ()


def test_without_an_own_address_nothing_is_known_until_peers_had_the_time_to_be_heard() -> None:
    harness = Harness().at(9000).heard()
    harness.context.mute = True
    harness.harness.on_own_address_changed()
    assert harness.cut_off()  # even of a peer that is still heard: it does not hear us
    assert harness.at(50_000).judged().cut_off()
    harness.context.mute = False
    harness.harness.on_own_address_changed()
    assert harness.at(50_999).cut_off()
    assert not harness.at(51_000).cut_off()


def test_each_interruption_doubles_the_wait() -> None:
    harness = Harness()
    needed = []
    for _ in range(8):
        harness.carrier(False)
        assert not harness.harness.are_links_stable()
        harness.carrier(True)
        harness.asked_again.clear()
        assert not harness.harness.are_links_stable()
        needed.append((harness.asked_again[0] - harness.context.now) // SECOND)
        harness.context.now += SECOND // 2
    assert needed == [1, 2, 4, 8, 16, 30, 30, 30]
    harness.context.now += MAX_STABLE_WAIT_NS
    assert harness.harness.are_links_stable()


@pytest.mark.parametrize("how", ["carrier", "woke"])
def test_a_hold_counts_from_the_last_interruption(how: str) -> None:
    harness = Harness().at(5000)
    assert harness.harness.get_last_interruption_ns(harness.group) == 0
    if how == "woke":
        harness.harness.on_process_resumed()
    else:
        harness.carrier(False).carrier(True)
    assert harness.harness.get_last_interruption_ns(harness.group) == 5000 * MS
