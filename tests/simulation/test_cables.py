# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A group with a service, when cables fail that are not the only way between the nodes."""

from __future__ import annotations

import pytest
from service_oracle import is_served
from service_schedule import Run
from service_world import Script, Wiring


def unplug(run: Run, name: str, device: str) -> None:
    run.world.unplugged.add((name, device))
    run.world.tell_carriers()


@pytest.mark.fault("The direct cable is pulled, and the group has an address on it", "The group stays where it is")
@pytest.mark.parametrize("end", ["n1", "n2"])
def test_a_direct_cable_that_both_nodes_lose_moves_nothing(end: str) -> None:
    run = Run(1, wiring=Wiring.DIRECT_CABLE)
    unplug(run, end, "eth1")
    run.wait(10_000)
    assert [name for name, _at in run.world.starts] == ["n1"]


def test_a_failing_service_moves_although_the_direct_cable_is_out() -> None:
    run = Run(1, wiring=Wiring.DIRECT_CABLE)
    unplug(run, "n2", "eth1")
    run.wait(5000)
    (holder,) = run.world.runners
    run.world.scripts[holder] = Script.START_FAILS
    run.world.stop_service(holder)
    run.wait(30_000)
    assert is_served(run.world)


def test_a_node_that_only_a_peer_hears_helps_to_locate_a_cut() -> None:
    run = Run(1, nodes=3)
    unplug(run, "n3", "eth1")
    run.world.blocked.add(("n1", "eth0"))
    run.wait(30_000)
    assert is_served(run.world)
