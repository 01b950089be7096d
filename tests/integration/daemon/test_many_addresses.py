# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many addresses, in as many groups or in a few: they start, move and stop with one holder each and no probe lost."""

from __future__ import annotations

import signal
import time
from contextlib import ExitStack
from typing import TYPE_CHECKING

import pytest
from netns import wait_for

if TYPE_CHECKING:
    from collections.abc import Callable

    from netns import Cluster, Node


def addresses(count: int) -> list[str]:
    return [f"10.99.{number // 250}.{number % 250 + 1}" for number in range(count)]


def haresources(ips: list[str], groups: int) -> str:
    """The addresses in so many groups, every other one preferred by n2."""
    lines = [[f"IPaddr::{ip}/16/eth0" for ip in ips[number::groups]] for number in range(groups)]
    return "".join(f"n{number % 2 + 1} {' '.join(line)}\n" for number, line in enumerate(lines))


def vips(node: Node) -> set[str]:
    """The addresses of groups that are on a node. Asked now and then: the nodes need the processor themselves."""
    time.sleep(0.1)
    lines = node.ip("-4", "-o", "address", "show", "to", "10.99.0.0/17").splitlines()
    return {line.split()[3].partition("/")[0] for line in lines}


def move(cluster: Cluster, giver: Node, ips: list[str], order: Callable[[], object]) -> None:
    """All that a node has moves, and clients of the first, a middle and the last address notice nothing."""
    moving = sorted(vips(giver))
    taker = cluster.other(giver.node_name)
    with ExitStack() as stack:
        probes = [stack.enter_context(cluster.probe(ip)) for ip in (moving[0], moving[len(moving) // 2], moving[-1])]
        wait_for(lambda: all(len(probe.answered) > 20 for probe in probes), "answers", logs=cluster.logs)
        order()
        wait_for(lambda: vips(taker) == set(ips) and not vips(giver), "all moved", seconds=300, logs=cluster.logs)
    assert [len(probe.lost()) for probe in probes] == [0, 0, 0], cluster.logs()


@pytest.mark.parametrize(
    ("count", "groups", "deadtime"),
    [
        pytest.param(200, 200, "5", id="200 groups"),
        pytest.param(200, 1, "5", id="200 addresses in one group"),
        # longer than the role's: what is tested is the work, not whether the machine has something else to do
        pytest.param(1000, 1000, "20", id="1000 groups", marks=pytest.mark.slow),
        pytest.param(1000, 4, "20", id="1000 addresses in four groups", marks=pytest.mark.slow),
    ],
)
def test_many_addresses_start_move_and_stop_with_one_holder_each_and_no_probe_lost(
    cluster: Cluster, count: int, groups: int, deadtime: str
) -> None:
    ips = addresses(count)
    for number, namespace in ((1, cluster.n1), (2, cluster.n2), (9, cluster.client)):
        namespace.ip("address", "add", f"10.99.255.{number}/16", "dev", "eth0")
    cluster.configure(haresources(ips, groups), keepalive="500ms", deadtime=deadtime, initdead="20")
    for node in cluster.nodes:
        node.start()

    def settled() -> bool:
        first = vips(cluster.n1)
        second = vips(cluster.n2)
        return not first & second and first | second == set(ips)

    wait_for(settled, "one holder for each address", seconds=300, logs=cluster.logs)
    first = cluster.n1 if ips[0] in vips(cluster.n1) else cluster.n2
    second = cluster.other(first.node_name)
    move(cluster, first, ips, lambda: first.hbctl("standby"))
    move(cluster, second, ips, lambda: second.signal(signal.SIGTERM))
    for node in cluster.nodes:  # no node was so busy that the other took it for dead
        for code in ("peer-dead", "conflict-won", "conflict-lost", "shutdown-unanswered"):
            assert node.events(code) == [], cluster.logs()
    first.signal(signal.SIGTERM)
    assert [node.wait(120) for node in cluster.nodes] == [0, 0]
    assert vips(first) == set()
