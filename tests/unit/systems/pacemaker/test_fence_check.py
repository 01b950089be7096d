# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each node asks the fence devices of its peers, also those that are started elsewhere."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional
from xml.etree.ElementTree import fromstring

import pytest
from checkup_world import judge_states
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.read.fence_check import FenceCheck, check_fence_devices
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Simulator

CIB = """<cib><configuration><resources><primitive id="power" class="stonith" type="{agent}">
<instance_attributes id="a">{rule}<nvpair id="b" name="password" value="{password}"/>
<nvpair id="c" name="pcmk_host_list" value="db1 db2 db3"/></instance_attributes>
</primitive></resources></configuration></cib>"""


def run_fence_check(
    node_count: int, exit_code: int, agent: str = "fence_apc", password: str = "secret", rule: str = ""
) -> tuple[FenceCheck, list[tuple[Sequence[str], Optional[str]]]]:
    """Return the findings of db1, and each call of an agent with its input."""
    calls = []

    def run(arguments: Sequence[str], stdin: Optional[str]) -> tuple[int, str, str]:
        calls.append((arguments, stdin))
        return exit_code, "", ""

    cluster = Simulator(node_count)
    state = cluster.read_state(cluster.machines[0])
    state["fencing"]["enabled"] = True
    cib = fromstring(CIB.format(agent=agent, password=password, rule=rule))
    return check_fence_devices(Cli(run, ""), state, cib), calls


def test_the_agent_runs_once_and_gets_its_password_on_standard_input() -> None:
    findings, calls = run_fence_check(3, 0)
    assert findings == ({}, {})
    assert calls == [(["timeout", "20", "/usr/sbin/fence_apc"], "password=secret\naction=monitor\n")]


@pytest.mark.parametrize(
    ("node_count", "failing_hosts", "errors", "warnings"),
    [(2, ["db1"], 1, 0), (3, ["db1"], 0, 1), (3, ["db1", "db3"], 2, 0)],
)
def test_a_node_that_no_peer_can_fence_is_an_error(
    node_count: int, failing_hosts: list[str], errors: int, warnings: int
) -> None:
    states = Simulator(node_count).check().states
    for host in failing_hosts:
        states[host]["fence_failures"] = {"db2": run_fence_check(node_count, 1)[0].failures["db2"]}
    verdict = judge_states(PACEMAKER, {host: {**state, "parts": ["runtime", "slow"]} for host, state in states.items()})
    assert (len(verdict.errors), len(verdict.warnings)) == (errors, warnings)
    assert (verdict.findings[0].host, verdict.findings[0].name) == ("db1", "fence-device-unreachable:db2")
    assert "it gets no answer from power" in verdict.findings[0].text


@pytest.mark.parametrize("device", [{"agent": "external/ipmi"}, {"password": "lrm://"}, {"rule": '<rule id="r"/>'}])
def test_a_device_that_only_the_fencer_can_run_is_named_as_not_checked(device: dict[str, str]) -> None:
    findings, calls = run_fence_check(2, 1, **device)
    assert (list(findings.failures), calls) == ([], [])
    assert findings.unasked == {"db2": ["power"]}
