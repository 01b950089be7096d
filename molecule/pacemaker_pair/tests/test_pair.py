# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Truths about the running pair: it has a third party that votes."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

import pytest
from steadfast_runs import Runs, differences

if TYPE_CHECKING:
    from testinfra.host import Host


@pytest.mark.groups("pacemaker")
def test_the_device_votes(node: Host) -> None:
    said = node.check_output("corosync-quorumtool -s")
    assert re.search(r"^Quorate:\s+Yes", said, re.MULTILINE)
    assert re.search(r"^Total votes:\s+3", said, re.MULTILINE)
    assert re.search(r"^Flags:.*Qdevice", said, re.MULTILINE)


@pytest.mark.groups("pacemaker")
def test_nodes_and_third_party_have_proven_who_they_are(node: Host) -> None:
    said = node.check_output("corosync-qdevice-tool -s -v")
    assert re.search(r"State:\s+Connected", said)
    assert re.search(r"TLS active:\s+Yes \(client certificate sent\)", said)


def test_the_third_party_knows_both(hosts: dict[str, Host]) -> None:
    said = hosts["arbiter"].check_output("corosync-qnetd-tool -l")
    assert 'Cluster "pair"' in said
    assert len(re.findall(r"Node ID \d", said)) == 2


def test_check_mode_on_bare_nodes_predicts_the_first_run(runs: Runs) -> None:
    assert differences(runs.first("converge-check"), runs.first("converge"), {}) == []
