# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A seed repeats its operations, each is possible when its turn comes, and what is printed can be played."""

from __future__ import annotations

import random

import pytest
from judge import NodeState
from operations import KINDS, Operation, draw_operations
from setup import FILES, draw_setup, list_vips

SEEDS = range(60)
NODES = ("n1", "n2", "n3")


def draw_for_seed(seed: int, count: int = 40, without: tuple[str, ...] = ()) -> list[Operation]:
    return draw_operations(random.Random(seed), NODES, count, without, service=seed % 2 == 0)


def test_a_seed_repeats_exactly() -> None:
    assert draw_for_seed(5) == draw_for_seed(5)
    assert draw_for_seed(5) != draw_for_seed(6)
    assert draw_setup(random.Random(5)) == draw_setup(random.Random(5))


def test_every_kind_has_its_turn_unless_it_is_left_out() -> None:
    seen = {operation.kind for seed in SEEDS for operation in draw_for_seed(seed)}
    assert seen == set(KINDS)
    fewer = {operation.kind for seed in SEEDS for operation in draw_for_seed(seed, without=("flap", "kill"))}
    assert fewer == set(KINDS) - {"flap", "kill"}


@pytest.mark.parametrize("nodes", [NODES[:2], NODES])
def test_one_node_always_serves_and_all_do_in_the_end(nodes: tuple[str, ...]) -> None:
    for seed in SEEDS:
        states = dict.fromkeys(nodes, NodeState.UP)
        for operation in draw_operations(random.Random(seed), nodes, 40, service=seed % 2 == 0):
            kind = KINDS[operation.kind]
            assert states[operation.node] in kind.needs or operation.kind == "all-files"
            states[operation.node] = kind.leaves or states[operation.node]
            assert NodeState.UP in states.values()
        assert set(states.values()) == {NodeState.UP}


def test_every_script_works_in_the_end() -> None:
    for seed in SEEDS:
        modes = {operation.node: operation.value for operation in draw_for_seed(seed) if operation.kind == "script"}
        assert set(modes.values()) <= {"works"}


def test_services_meet_every_wiring() -> None:
    setups = [draw_setup(random.Random(seed)) for seed in range(200)]
    assert len({(setup.links, setup.direct_cable, setup.has_service) for setup in setups}) == 10
    for setup in setups:
        assert (setup.place_service(0) != setup.place_service(1)) == setup.has_service
        assert ("service_restarts" in setup.render_ha_cf(setup.nodes)) == setup.has_service


def test_what_is_printed_can_be_played() -> None:
    operations = [operation for seed in SEEDS for operation in draw_for_seed(seed)]
    assert [Operation.parse(f"{operation}\n") for operation in operations] == operations
    with pytest.raises(ValueError, match=r"not an operation: .explode n1.\. Expected: KIND NODE"):
        Operation.parse("explode n1")


def test_files_differ_in_what_their_name_says() -> None:
    for seed in SEEDS:
        groups = draw_setup(random.Random(seed)).groups
        changed = {name: change(groups) for name, change in FILES.items()}
        assert changed["same"] == groups
        assert all(list_vips(changed[name]) == list_vips(groups) for name in ("preferred", "order", "mask", "plain"))
        assert all(len(list_vips(changed[name]) - list_vips(groups)) == 1 for name in ("more", "group"))
        assert all(changed[name] != groups for name in FILES if name not in ("same", "order"))
