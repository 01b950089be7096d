# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For the faults of the matrix, verify fails if and only if the command is critical or unknown on some node."""

from __future__ import annotations

import contextlib
import json
import re
import time

import pytest
from steadfast_matrix.cells import Cell

from tests.monitoring.cluster import MonitoredExample, wait_for
from tests.monitoring.losses import REDIS
from tests.monitoring.matrix_faults import choose_node, hold_fault

#: until the cluster has noticed a fault. Verify needs some more seconds to start.
_NOTICE_S = 8
#: Elasticsearch looks at its disks every 30 s.
_DISK_NOTICE_S = 45
#: The cluster may repair a fault between the two.
_TRIES = 3


@pytest.fixture
def healthy_example(built_example: MonitoredExample) -> MonitoredExample:
    """The cluster after the last fault. Where it does not repair itself, this follows the remedy."""
    deadline = time.monotonic() + 120
    while not built_example.is_green():
        answers = built_example.describe_nodes()
        assert time.monotonic() < deadline, answers
        if replica := re.search(r"send CLUSTER FAILOVER to ([\d.]+):(\d+)", answers):
            command = f"{REDIS} -h {replica[1]} -p {replica[2]} cluster failover"
            built_example.lab.execute(built_example.nodes[0], "sh", "-c", command)
        if failed := re.search(r"has failed on (\w+), and cannot move there", answers):
            built_example.run(failed[1], "hbctl cleanup")
        time.sleep(1)
    return built_example


def _has_two_holders(example: MonitoredExample) -> bool:
    """Return whether the facts say so that the alert rules join."""
    held = [
        service["name"]
        for _code, text in example.ask_nodes("--json").values()
        for cluster in json.loads(text)["clusters"]
        if cluster["verdict"]
        for service in cluster["verdict"]["services"]
        if service["is_held"]
    ]
    return len(held) > len(set(held))


def test_the_command_agrees_with_verify(healthy_example: MonitoredExample, cell: Cell) -> None:
    example = healthy_example
    notice_s = _DISK_NOTICE_S if (example.system, cell.fault.kind) == ("elasticsearch", "disk_full") else _NOTICE_S
    with hold_fault(example, cell, choose_node(example, cell)):
        with contextlib.suppress(TimeoutError):
            wait_for(lambda: not example.is_green(), "the fault to show", notice_s)
        for _try in range(_TRIES):
            error = example.verify()
            answers = example.ask_nodes()
            complaints = [text for code, text in answers.values() if code >= 2]
            print(f"verify: {error or 'passed'}", *(text for _code, text in answers.values()), sep="\n")
            # The page names these two differences.
            is_split = bool(error) and not complaints and _has_two_holders(example)
            is_stop_survived = cell.fault.kind == "service_stop" and "stopped by hand" in "".join(complaints)
            if bool(complaints) == bool(error) or is_split or is_stop_survived:
                return
    pytest.fail("The command and verify differ")
