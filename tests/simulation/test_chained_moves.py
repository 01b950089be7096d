# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reasons to move a group that follow each other faster than a slow node ends one hand-over."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Failback
from module_utils.daemon.protocol.events import Verb

#: Each reason for a holder to pass the group on to the third node, while it can still serve.
REASONS: dict[str, Callable[[Any, str, str], object]] = {
    "standby": lambda c, holder, third: c.ask(holder, Verb.STANDBY),
    "drain": lambda c, holder, third: c.ask(holder, Verb.DRAIN),
    "takeover": lambda c, holder, third: c.ask(third, Verb.TAKEOVER),
    "ping": lambda c, holder, third: c.do("ping-lost", holder, argument="gateway"),
}

pytestmark = pytest.mark.parametrize("nodes", [("n1", "n2", "n3"), ("n3", "n2", "n1")], ids="-".join)


def begin_slow_hand_over(cluster: Callable[..., Any], vip: str, giver: str, holder: str) -> Any:
    """Return three nodes. ``holder`` has taken the group, and ``giver`` pauses for 3 s before it learns of that."""
    c = cluster(3, failback=Failback.OFF, pings=("gateway",), deadtime_ms=5000, initdead_ms=10_000)
    for machine in c.world.machines.values():
        settings = replace(machine.configuration.settings, deadping_ms=1000)
        machine.configuration = replace(machine.configuration, settings=settings)
    c.up().watch_outages()
    c.ask(giver, Verb.TAKEOVER, "group", vip)
    c.run(1000).ask(holder, Verb.TAKEOVER, "group", vip)
    for _ in range(10_000):
        if len(c.holders(vip)) > 1:
            break
        c.world.run_until(c.world.now + 10_000)
    c.do("freeze", giver, value=3000).run(200)
    assert set(c.holders(vip)) == {giver, holder}
    return c


@pytest.mark.parametrize("reason", REASONS)
def test_a_hand_over_ends_before_the_next_one_begins(
    cluster: Callable[..., Any], vip: str, nodes: tuple[str, ...], reason: str
) -> None:
    giver, holder, third = nodes
    c = begin_slow_hand_over(cluster, vip, giver, holder)
    REASONS[reason](c, holder, third)
    assert set(c.run(2500).holders(vip)) == {giver, holder}
    assert c.run(3000).holders(vip) == (third,)
    assert c.longest_outage() == 0


def test_a_shutdown_does_not_wait_for_a_giver_that_may_be_dead(
    cluster: Callable[..., Any], vip: str, nodes: tuple[str, ...]
) -> None:
    giver, holder, third = nodes
    c = begin_slow_hand_over(cluster, vip, giver, holder)
    assert set(c.do("stop", holder).run(2500).holders(vip)) == {giver, third}
    assert len(c.run(3000).holders(vip)) == 1
    assert c.longest_outage() == 0
