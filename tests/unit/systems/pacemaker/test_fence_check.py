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


ENVIRONMENT = ["env", "PCMK_service=pacemaker-fenced", "SBD_DEVICE=/dev/a;/dev/b"]


def run_fence_check(
    node_count: int,
    exit_code: int,
    *,
    agent: str = "fence_apc",
    password: str = "secret",
    rule: str = "",
    offered: Optional[Sequence[str]] = ("power", "second"),
    edit: tuple[str, str] = ("", ""),
) -> tuple[FenceCheck, list[tuple[Sequence[str], Optional[str]]]]:
    """Return the findings of db1, and each call of an agent with its input. fence_dead never answers."""
    calls = []

    def run(arguments: Sequence[str], stdin: Optional[str]) -> tuple[int, str, str]:
        if arguments[0] == "stonith_admin":
            items = "".join(f'<item name="device">{name}</item>' for name in offered or ())
            return int(offered is None), f"<pacemaker-result><list>{items}</list></pacemaker-result>", ""
        calls.append((arguments, stdin))
        return exit_code or int(arguments[-1].endswith("fence_dead")), "", ""

    cluster = Simulator(node_count)
    state = cluster.read_state(cluster.machines[0])
    state["fencing"]["enabled"] = True
    state["sbd"]["disks"] = ["/dev/a", "/dev/b"]
    cib = fromstring(CIB.format(agent=agent, password=password, rule=rule).replace(*edit))
    return check_fence_devices(Cli(run, ""), state, cib), calls


def test_the_agent_runs_once_and_gets_its_password_on_standard_input() -> None:
    findings, calls = run_fence_check(3, 0)
    assert findings == ({}, {})
    assert calls == [([*ENVIRONMENT, "timeout", "20", "/usr/sbin/fence_apc"], "password=secret\naction=monitor\n")]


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


def test_the_agent_of_the_watchdog_is_not_run_because_it_always_fails() -> None:
    assert run_fence_check(3, 1, agent="fence_watchdog", offered=[]) == (({}, {}), [])


def test_a_device_that_answers_is_useless_if_the_fencer_would_not_use_it() -> None:
    assert "power does not know that name" in run_fence_check(2, 0, offered=[])[0].failures["db2"]
    assert run_fence_check(2, 0, offered=None)[0] == ({}, {"db2": ["power"]})


@pytest.mark.parametrize(
    ("edit", "seconds"),
    [
        (("</primitive>", '<operations><op name="monitor" timeout="1min"/></operations></primitive>'), "60"),
        (("</instance", '<nvpair name="pcmk_monitor_timeout" value="45"/></instance'), "45"),
    ],
)
def test_a_slow_device_gets_the_time_that_pacemaker_gives_it(edit: tuple[str, str], seconds: str) -> None:
    ((command, _stdin),) = run_fence_check(2, 0, edit=edit)[1]
    assert command[-2] == seconds


@pytest.mark.parametrize("target", ['target="db2"', 'target-pattern="^db[0-9]"'])
@pytest.mark.parametrize(("levels", "failures"), [([], []), (["second", "power"], []), (["power,second"], ["db2"])])
def test_all_devices_of_one_level_have_to_answer(target: str, levels: list[str], failures: list[str]) -> None:
    topology = "".join(f'<fencing-level {target} devices="{devices}"/>' for devices in levels)
    second = '<primitive id="second" class="stonith" type="fence_dead"/>'
    edit = ("</resources>", f"{second}</resources><fencing-topology>{topology}</fencing-topology>")
    assert list(run_fence_check(2, 0, edit=edit)[0].failures) == failures
