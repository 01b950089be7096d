# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which node asks the ports of which, and the verdict on the answers."""

from __future__ import annotations

from collections.abc import Collection

from checkup_world import Sorted, sort_outcomes
from module_utils.catalogue.node_ports import Ports, check_ports, list_endpoints
from module_utils.host.client import Answer
from module_utils.pipeline.variables.clients import parse_client_ports

#: Both balancers have it, as hosts of containers do.
BRIDGE = "172.17.0.1"
PORTS: Ports = {
    "app1": [],
    "lb1": [{"address": address, "port": 80} for address in ("192.0.2.1", "198.51.100.1", BRIDGE)],
    "lb2": [{"address": address, "port": 80} for address in ("192.0.2.2", BRIDGE)],
}


def judge(blocked: Collection[str], variable: object = None, ports: Ports = PORTS) -> Sorted:
    declared = parse_client_ports(variable)
    answers = {
        host: [
            Answer(
                **point, error="no answer" if point["address"] in blocked else "", is_local=point["address"] == BRIDGE
            )
            for point in list_endpoints(host, ports, declared)
        ]
        for host in ports
    }
    return sort_outcomes(check_ports(ports, declared, answers))


def test_a_node_is_asked_by_its_like_or_else_by_any_other() -> None:
    assert [list_endpoints(host, PORTS, None) for host in PORTS] == [[], PORTS["lb2"], PORTS["lb1"]]
    assert list_endpoints("app1", {"app1": [], "lb1": PORTS["lb1"]}, None) == PORTS["lb1"]
    assert judge(["192.0.2.2"], ports={"lb2": PORTS["lb2"]}) == Sorted([], [], [])


def test_a_port_that_answers_nowhere_fails_and_one_closed_address_warns() -> None:
    assert judge([]) == Sorted([], [], [])
    (error,) = judge(["192.0.2.2"]).errors
    assert "lb1 does not reach port 80 of lb2 at 192.0.2.2 (no answer)" in error
    findings = judge(["198.51.100.1"])
    assert (findings.errors, len(findings.warnings)) == ([], 1)


def test_a_missing_answer_is_not_a_good_one() -> None:
    assert len(sort_outcomes(check_ports(PORTS, None, {})).errors) == 2


def test_the_variable_chooses_what_is_asked() -> None:
    assert judge(["192.0.2.2"], []) == Sorted([], [], [])
    assert judge(["198.51.100.1"], ["192.0.2.1:80", "192.0.2.2:80"]) == Sorted([], [], [])
    assert judge(["192.0.2.1"], ["192.0.2.1:80", "192.0.2.2:80"]).errors
    assert "has none of its ports" in judge([], [443]).warnings[0]
