# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two holders of an address are found in the nodes' logs, and distinguished from an agreed hand-over."""

from __future__ import annotations

from steadfast_holders import check_handovers, find_overlaps, parse_holdings

TAKEN = "2: eth0    inet 10.0.0.200/24 scope global eth0:0\\       valid_lft forever preferred_lft forever\n"
OWN = "2: eth0    inet 10.0.0.{}/24 scope global eth0\\       valid_lft forever preferred_lft forever\n"
AT = "[2026-12-21T07:26:{}] {}"


def test_a_hand_over_is_agreed_and_a_takeover_beside_a_living_holder_is_not() -> None:
    old_holder_log = OWN.format(1) + TAKEN + AT.format("08.761934", "Deleted " + TAKEN)
    new_holder_log = OWN.format(2) + AT.format("08.748537", TAKEN)
    logs = {"node1": old_holder_log, "node2": new_holder_log}
    ((first, second),) = find_overlaps(logs)
    assert (first.node, second.node, first.address) == ("node1", "node2", "10.0.0.200")
    assert 0.013 < first.until - second.since < 0.014

    handed = 'event=handed group=10.0.0.200/24/eth0 peer=node1 why="taken over from node1, which hands it over"'
    assert check_handovers(logs, {"node1": "", "node2": handed}) == []
    assert check_handovers(logs, {"node1": "", "node2": ""}) == [
        "10.0.0.200 was on node1 and on node2, which had not been handed it"
    ]
    alone = 'event=nobody-holds group=10.0.0.200/24/eth0 peer=? why="taken because nobody holds it"'
    assert check_handovers({}, {"node2": f"event=up\n{alone}\n"}) == [f"node2: {alone}"]


def test_a_changed_mask_does_not_cause_an_overlap() -> None:
    """The address with the new mask comes before the one with the old mask goes."""
    narrow = TAKEN.replace("/24", "/25")
    log = (
        TAKEN
        + AT.format("08.1", narrow)
        + AT.format("08.2", "Deleted " + TAKEN)
        + AT.format("08.3", "Deleted " + narrow)
    )
    assert max(holding.until for holding in parse_holdings("node1", log)) < float("inf")
    assert find_overlaps({"node1": log, "node2": AT.format("08.4", TAKEN)}) == []


def test_consecutive_holders_do_not_overlap() -> None:
    old_holder_log = TAKEN + AT.format("08.1", "Deleted " + TAKEN)
    new_holder_log = AT.format("08.2", TAKEN) + AT.format("08.3", TAKEN)
    assert find_overlaps({"node1": old_holder_log, "node2": new_holder_log}) == []
    assert [holding.until for holding in parse_holdings("node2", new_holder_log)] == [float("inf")]
