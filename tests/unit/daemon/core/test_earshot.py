# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When may silence be taken for death? deadtime 1 s, initdead 2 s; the groups' interface is eth0, the link's is
eth1."""

from __future__ import annotations

from typing import Any

import pytest

from daemon.core.context import Desk
from daemon.core.native.isolation import CALM_MAX_NS, Earshot
from daemon.protocol.clock import MS, SECOND
from daemon.simulator.samples import sample


class Ears:
    """A node with its peer n2, and the time."""

    def __init__(self, **options: Any) -> None:
        self.desk = Desk("n1", sample(**options), 0)
        self.asked_again: list[int] = []
        self.ears = Earshot(self.desk, self._due)
        self.group = self.desk.configuration.groups[0]

    def _due(self, at: int) -> bool:
        self.asked_again.append(at)
        return self.desk.now >= at

    def at(self, ms: int) -> Ears:
        self.desk.now = ms * MS
        return self

    def heard(self) -> Ears:
        self.desk.membership.status("n2", "active", 1000, self.desk.now, False)
        return self

    def judged(self) -> Ears:
        self.desk.membership.judge(self.desk.now)
        return self

    def carrier(self, up: bool, device: str = "eth0") -> Ears:
        self.desk.carrier_lost = self.desk.carrier_lost - {device} if up else self.desk.carrier_lost | {device}
        self.ears.carrier_changed(device, up)
        return self

    def cut_off(self) -> bool:
        return self.ears.cut_off(self.group)


def test_a_peer_that_dies_while_the_cable_is_in_is_dead() -> None:
    assert not Ears().at(9000).heard().at(10_000).judged().cut_off()


def test_without_carrier_and_for_a_dead_time_after_it_nothing_is_known() -> None:
    ears = Ears().at(9000).heard().carrier(False).at(10_000).judged()
    assert ears.cut_off()
    assert ears.at(50_000).cut_off()
    assert ears.carrier(True).cut_off()
    assert ears.at(50_999).cut_off()
    assert not ears.at(51_000).cut_off()


def test_a_peer_that_is_heard_in_spite_of_it_is_believed() -> None:
    assert not Ears().at(9000).carrier(False).heard().cut_off()


def test_the_cable_of_the_heartbeat_link_alone_does_not_count() -> None:
    """A direct cable loses its carrier when the other node loses its power."""
    assert not Ears().at(9000).heard().carrier(False, "eth1").at(10_000).judged().cut_off()


def test_a_lone_node_need_not_wait_after_a_short_interruption() -> None:
    """Its peer was dead before, and could not have started and taken anything meanwhile."""
    ears = Ears().at(9000).heard().at(20_000).judged().carrier(False).at(20_500)
    assert ears.cut_off()
    assert not ears.carrier(True).cut_off()
    ears.at(30_000).carrier(False).at(32_000).carrier(True)
    assert ears.cut_off()


def test_flapping_does_not_make_a_peer_known_to_be_dead() -> None:
    ears = Ears().at(9000).heard().carrier(False)
    for ms in range(10_000, 20_000, 1000):
        ears.at(ms).judged().carrier(True)
        assert ears.cut_off()
        ears.at(ms + 500).carrier(False)


def test_ping_nodes_tell_isolation_from_death() -> None:
    ears = Ears(pings=("gateway",)).at(9000).heard()
    ears.desk.membership.answered("gateway", 9000 * MS)
    ears.at(10_000).judged()
    assert ears.cut_off()
    ears.desk.membership.answered("gateway", 9900 * MS)
    assert not ears.cut_off()
    assert ears.at(30_000).cut_off()
    assert ears.at(10**9).cut_off()  # who cannot hear is never entitled
    assert ears.ears.doubts() == ("cut-off",)


def test_ping_nodes_that_were_gone_while_the_peer_was_heard_tell_nothing() -> None:
    ears = Ears(pings=("gateway",))
    ears.desk.membership.answered("gateway", 9000 * MS)
    ears.at(10_001).heard().at(11_001).judged()
    assert not ears.cut_off()
    assert ears.ears.doubts() == ()


def test_without_an_own_address_nothing_is_known_until_peers_had_the_time_to_be_heard() -> None:
    ears = Ears().at(9000).heard()
    ears.desk.mute = True
    ears.ears.voice_changed()
    assert ears.cut_off()  # even of a peer that is still heard: it does not hear us
    assert ears.at(50_000).judged().cut_off()
    ears.desk.mute = False
    ears.ears.voice_changed()
    assert ears.at(50_999).cut_off()
    assert not ears.at(51_000).cut_off()


def test_interruptions_need_ever_longer_calm() -> None:
    ears, needed = Ears(), []
    for _ in range(8):
        ears.carrier(False)
        assert not ears.ears.steady()
        ears.carrier(True)
        ears.asked_again.clear()
        assert not ears.ears.steady()
        needed.append((ears.asked_again[0] - ears.desk.now) // SECOND)
        ears.desk.now += SECOND // 2
    assert needed == [1, 2, 4, 8, 16, 30, 30, 30]
    ears.desk.now += CALM_MAX_NS
    assert ears.ears.steady()


@pytest.mark.parametrize("how", ["carrier", "woke"])
def test_a_hold_counts_from_the_last_interruption(how: str) -> None:
    ears = Ears().at(5000)
    assert ears.ears.whole_since(ears.group) == 0
    if how == "woke":
        ears.ears.woke()
    else:
        ears.carrier(False).carrier(True)
    assert ears.ears.whole_since(ears.group) == 5000 * MS
