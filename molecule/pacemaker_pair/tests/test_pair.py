# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the running pair and its quorum device."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from testinfra.host import Host


@pytest.mark.groups("pacemaker")
def test_the_device_votes(node: Host) -> None:
    output = node.check_output("corosync-quorumtool -s")
    assert re.search(r"^Quorate:\s+Yes", output, re.MULTILINE)
    assert re.search(r"^Total votes:\s+3", output, re.MULTILINE)
    assert re.search(r"^Flags:.*Qdevice", output, re.MULTILINE)


@pytest.mark.groups("pacemaker")
def test_nodes_authenticate_to_qnetd_by_tls(node: Host) -> None:
    output = node.check_output("corosync-qdevice-tool -s -v")
    assert re.search(r"State:\s+Connected", output)
    assert re.search(r"TLS active:\s+Yes \(client certificate sent\)", output)


def test_qnetd_lists_both_nodes(hosts: dict[str, Host]) -> None:
    output = hosts["arbiter"].check_output("corosync-qnetd-tool -l")
    assert 'Cluster "pair"' in output
    assert len(re.findall(r"Node ID \d", output)) == 2
