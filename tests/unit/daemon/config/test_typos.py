# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For syntax that users know from other programs, the message shows what to write instead."""

from __future__ import annotations

import pytest
from module_utils.daemon.config.ha_cf import parse_ha_cf
from module_utils.daemon.config.haresources import parse_haresources

HA_CF = "node n1 n2\nbcast eth0\nauto_failback on\n"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("keepalive 0,5", "a fraction has a point: 0.5"),
        ("deadtime 12,5", "only the last one counts; a fraction has a point: 12.5"),
        ("ucast 192.0.2.12", "the interface comes before the address: ucast eth0 192.0.2.12"),
        ("ucast 192.0.2.12 eth0", "the interface comes before the address: ucast eth0 192.0.2.12"),
        ("ucast eth0 192.0.2.12:694", "the port has a line of its own, before this one: udpport 694"),
        ("node 'n3'", "(did you mean 'n3'?)"),
    ],
)
def test_in_ha_cf(line: str, expected: str) -> None:
    (diagnostic,) = parse_ha_cf(HA_CF + line).diagnostics
    assert expected in str(diagnostic)
    assert diagnostic.line == 4


@pytest.mark.parametrize(
    ("resource", "expected"),
    [
        ('"192.0.2.10/24/eth0"', "haresources does not support quotes (did you mean '192.0.2.10/24/eth0'?)"),
        ("192.0.2.10-12/24/eth0", "is not an IP address: each one is a word of its own"),
        ("IPaddr2::ip=192.0.2.10::cidr_netmask=24", "write the arguments without names: IPaddr2::10.0.0.9/24/eth0"),
    ],
)
def test_in_haresources(resource: str, expected: str) -> None:
    (diagnostic,) = parse_haresources(f"n1 {resource}", ["n1", "n2"]).diagnostics
    assert expected in str(diagnostic)


@pytest.mark.parametrize(("lines", "complete"), [(1, False), (2, True), (3, True)])
def test_each_node_needs_a_ucast_line(lines: int, complete: bool) -> None:
    """The file may be the same on all nodes, and have a line for this node, too."""
    text = "node n1 n2 n3\nauto_failback on\n" + "".join(f"ucast eth0 192.0.2.{n}\n" for n in range(1, lines + 1))
    diagnostics = parse_ha_cf(text).diagnostics
    assert (diagnostics == ()) is complete
    assert complete or "write a line for each node" in diagnostics[0].message
