# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The probes for the elected master and for health, against fake nodes on real sockets."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import pytest
from fake_http import FakeRunner, HttpRequest, serve_http
from module_utils.drill.model import Outcome
from module_utils.drill.probe.fan_out import HealthProber, MasterProber
from module_utils.drill.probe.spec import ProbeSpec, SpecError, parse_probe


class Node:
    """Follows a master, or none (503), or hangs for a while."""

    def __init__(self) -> None:
        self.port = 0
        self.master = "a"
        self.delay = 0.0
        self.colour = "green"

    def respond(self, request: HttpRequest) -> tuple[int, Any]:
        time.sleep(self.delay)
        if not self.master:
            return 503, {"error": "master_not_discovered_exception"}
        if request.path == "/_cluster/health":
            return 200, {"status": self.colour, "unassigned_shards": 3}
        names = {f"id-{self.master}": {"name": self.master}, "id-x": {"name": "x"}}
        return 200, {"master_node": f"id-{self.master}", "nodes": names}


@pytest.fixture
def nodes() -> Iterator[list[Node]]:
    fake_nodes = [Node() for _number in range(3)]
    with ExitStack() as stack:
        for node in fake_nodes:
            node.port = stack.enter_context(serve_http(node.respond))
        yield fake_nodes


def build_spec(nodes: list[Node], kind: str) -> ProbeSpec:
    seeds = [f"127.0.0.1:{node.port}" for node in nodes[1:]]
    return parse_probe({"name": "m", "kind": kind, "target": "127.0.0.1", "port": nodes[0].port, "seeds": seeds})


@pytest.fixture
def master_probe(nodes: list[Node]) -> Iterator[tuple[MasterProber, FakeRunner]]:
    runner = FakeRunner()
    prober = MasterProber(build_spec(nodes, "elasticsearch_master"), runner)
    prober.open()
    yield prober, runner
    prober.close()
    runner.selector.close()


@pytest.fixture
def health_probe(nodes: list[Node]) -> Iterator[tuple[HealthProber, FakeRunner]]:
    runner = FakeRunner()
    prober = HealthProber(build_spec(nodes, "elasticsearch_health"), runner)
    prober.open()
    yield prober, runner
    prober.close()
    runner.selector.close()


def test_a_majority_that_agrees_is_an_answer(nodes: list[Node], master_probe: tuple[MasterProber, FakeRunner]) -> None:
    prober, runner = master_probe
    nodes[2].master = ""
    prober.send(1)
    runner.run_until(lambda: 1 in runner.ends)
    assert runner.ends[1] == (Outcome.OK, {"who": "a"})


def test_a_master_without_a_majority_does_not_count(
    nodes: list[Node], master_probe: tuple[MasterProber, FakeRunner]
) -> None:
    prober, runner = master_probe
    nodes[1].master = nodes[2].master = ""
    prober.send(1)
    runner.run_until(lambda: "follow" in prober._reasons.get(1, ""))
    answer = prober.abandon(1)
    assert answer is not None
    assert answer.outcome is Outcome.TIMEOUT
    assert answer.detail == {"why": "1 of 3 follow a"}
    assert runner.ends == {}


def test_three_different_masters_give_no_majority(
    nodes: list[Node], master_probe: tuple[MasterProber, FakeRunner]
) -> None:
    prober, runner = master_probe
    for node, name in zip(nodes, "abc"):
        node.master = name
    prober.send(1)
    runner.run_until(lambda: prober._reasons.get(1, "").count("1 of 3 follow") == 3)
    assert runner.ends == {}


def test_a_late_answer_of_one_attempt_does_not_count_for_another(
    nodes: list[Node], master_probe: tuple[MasterProber, FakeRunner]
) -> None:
    prober, runner = master_probe
    nodes[0].delay = nodes[1].delay = 0.3
    prober.send(1)
    assert prober.abandon(1) is not None
    for node in nodes:
        node.delay = 0.0
        node.master = ""
    prober.send(2)
    time.sleep(0.5)
    runner.run_until(lambda: 2 in prober._reasons)
    assert runner.ends == {}


def test_without_a_master_the_error_of_a_node_is_reported(
    nodes: list[Node], master_probe: tuple[MasterProber, FakeRunner]
) -> None:
    prober, runner = master_probe
    for node in nodes:
        node.master = ""
    prober.send(1)
    runner.run_until(lambda: 1 in prober._reasons)
    answer = prober.abandon(1)
    assert answer is not None
    assert answer.detail is not None
    assert "master_not_discovered" in answer.detail["why"]


def test_options_of_the_document_probe_are_refused() -> None:
    with pytest.raises(SpecError, match="unknown option 'shards' for elasticsearch_master"):
        parse_probe({"name": "m", "kind": "elasticsearch_master", "target": "x", "port": 9200, "shards": 3})


@pytest.mark.parametrize("colour", ["green", "yellow"])
def test_green_and_yellow_are_good_answers(
    nodes: list[Node], health_probe: tuple[HealthProber, FakeRunner], colour: str
) -> None:
    prober, runner = health_probe
    # A node without a master says nothing of the colour.
    nodes[0].master = ""
    nodes[1].colour = nodes[2].colour = colour
    prober.send(1)
    runner.run_until(lambda: 1 in runner.ends)
    assert runner.ends[1] == (Outcome.OK, {"status": colour})


def test_red_is_a_wrong_answer(nodes: list[Node], health_probe: tuple[HealthProber, FakeRunner]) -> None:
    prober, runner = health_probe
    for node in nodes:
        node.colour = "red"
    prober.send(1)
    runner.run_until(lambda: 1 in runner.ends)
    assert runner.ends[1] == (Outcome.WRONG, {"status": "red", "why": "red, 3 shards are unassigned"})


def test_without_a_master_the_health_is_unknown(
    nodes: list[Node], health_probe: tuple[HealthProber, FakeRunner]
) -> None:
    prober, runner = health_probe
    for node in nodes:
        node.master = ""
        node.colour = "red"
    prober.send(1)
    runner.run_until(lambda: 1 in prober._reasons)
    answer = prober.abandon(1)
    assert answer is not None
    assert answer.outcome is Outcome.TIMEOUT
    assert runner.ends == {}
