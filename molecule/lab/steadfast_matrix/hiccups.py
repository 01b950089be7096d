# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays the short faults that must move nothing, and watches the nodes from outside."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor, wait

from steadfast_examples import Example, format_elasticsearch_request

from .cells import SERVING, Cell
from .crowd import occupy_workers
from .load import find_vip
from .watch import read_holdings

#: A cluster that reacts wrongly has done so this long after the fault.
_AFTERMATH_S = 15
_INTERVAL_S = 0.05
#: It fails if it finds nothing: each node has logged at least the first election.
_COUNT_MEMBERSHIP_CHANGES = (
    "{ journalctl -u elasticsearch; cat /var/log/elasticsearch/*.log; } | grep -cE 'master node changed|node-left'"
)


def play_hiccup(example: Example, cell: Cell) -> tuple[str, list[str]]:
    """Return the host that had the fault, and what has moved. Raises RuntimeError."""
    holdings = _read_all_holdings(example)
    if example.system == "elasticsearch":
        answer = _run(example, example.nodes[0], format_elasticsearch_request("_cat/master?h=node"))
        serving = [node for node in example.nodes if node in answer]
        command = _COUNT_MEMBERSHIP_CHANGES
        meaning = "has seen an election or an eviction"
    else:
        serving = [node for node in holdings if find_vip(example) in holdings[node]]
        unit = cell.fault.options.get("unit", "nginx")
        command = f"systemctl show --property=InvocationID,MainPID {unit}"
        meaning = f"has started or stopped {unit}"
    if len(serving) != 1:
        raise RuntimeError(f"One node has to serve before the fault, not {serving}")
    target = next(node for node in example.nodes if (node in serving) == (cell.node == SERVING))
    before = {node: _run(example, node, command) for node in example.nodes}
    moves = set()
    with ThreadPoolExecutor() as pool:
        fault = pool.submit(_break, example, cell, target)
        while not wait([fault], _INTERVAL_S).done:
            for node, addresses in _read_all_holdings(example).items():
                moves |= {f"{node} has taken or lost {address}" for address in addresses ^ holdings[node]}
        fault.result()
    moves |= {f"{node} {meaning}" for node in example.nodes if _run(example, node, command) != before[node]}
    return target, sorted(moves)


def _break(example: Example, cell: Cell, target: str) -> None:
    unit = cell.fault.options.get("unit")
    seconds = float(str(cell.fault.options.get("seconds", 0)))
    if cell.fault.kind == "reload":
        _run(example, target, f"systemctl reload {unit}")
    elif cell.fault.kind == "crowd":
        occupy_workers(example, target, seconds)
    elif cell.fault.kind == "overload":
        _run(example, target, f"for loop in $(seq 50); do timeout {seconds} sh -c 'while :; do :; done' & done; wait")
    elif cell.fault.kind == "pause":
        _run(example, target, f"systemctl kill -s STOP {unit} && sleep {seconds} && systemctl kill -s CONT {unit}")
    else:
        side = "router" if cell.fault.kind == "no_router" else target
        example.lab.partition([node for node in example.nodes if node != side], [side])
        try:
            time.sleep(seconds)
        finally:
            example.lab.heal()
    time.sleep(_AFTERMATH_S)


def _read_all_holdings(example: Example) -> dict[str, set[str]]:
    nodes = example.lab.state.nodes
    return {node: read_holdings(nodes[node].pid, "") for node in example.nodes}


def _run(example: Example, node: str, command: str) -> str:
    code, output = example.lab.execute(node, "sh", "-c", command)
    if code:
        raise RuntimeError(f"{command} has ended with {code} on {node}")
    return output
