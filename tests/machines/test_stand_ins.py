# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first examples on the stand-ins for EL and Ubuntu, by SSH with sudo.

The tests of one example depend on their order. With ``STEADFAST_KEEP=1`` the machines stay at the end.
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterator

import pytest
from steadfast_examples import Example
from steadfast_lab import tomcat
from steadfast_lab.stand_ins import STAND_INS
from steadfast_verbs import has_changed

EL, UBUNTU = STAND_INS
SYSTEMS = ("heartbeat", "keepalived", "pacemaker", "redis_cluster", "tomcat")
#: all units of the first examples
UNITS = "heartbeat keepalived corosync pacemaker nginx 'steadfast-redis@*' 'steadfast-tomcat@*' apache2"
UPDATE_LIBRARY = "DEBIAN_FRONTEND=noninteractive apt-get install --yes --reinstall libc6"


@pytest.fixture(
    scope="module",
    params=[(release, system) for release in STAND_INS for system in SYSTEMS],
    ids=lambda param: f"{STAND_INS[param[0]].directory}-{param[1]}",
)
def example(request: pytest.FixtureRequest) -> Iterator[Example]:
    release, system = request.param
    variables = {}
    if (release, system) == (EL, "tomcat"):
        archive = tomcat.ensure_archive("10.1.59")
        variables["tomcat_archive"] = {"file": archive["path"], "checksum": archive["checksum"]}
    machines = Example(system, STAND_INS[release].directory, variables, release)
    try:
        machines.boot()
        for node in machines.nodes if release == UBUNTU else ():
            run(machines, node, "ufw allow 22/tcp && ufw --force enable")
        yield machines
    finally:
        if not os.environ.get("STEADFAST_KEEP"):
            machines.remove()


def run(example: Example, node: str, script: str) -> str:
    code, output = example.lab.execute(node, "sh", "-c", f"({script}) 2>&1", timeout=300)
    assert code == 0, f"{node}: {script}: {output}"
    return output


def read_starts(example: Example, units: str = UNITS) -> dict[str, str]:
    """Return node -> what changes if one of the units is started again, or an address moves."""
    script = f"systemctl show --property=Id,InvocationID {units}; ip -brief address"
    return {node: run(example, node, script) for node in example.nodes}


def test_it_is_built_and_verified_and_a_second_run_changes_nothing(example: Example) -> None:
    example.provision()
    example.check_playbook(f"steadfast.ha.{example.system}_verify")
    assert not has_changed(example.provision())


def test_an_update_of_a_library_moves_nothing(example: Example) -> None:
    if example.release != UBUNTU:
        pytest.skip("Only Ubuntu has needrestart.")
    before = read_starts(example)
    others = read_starts(example, "ssh")
    for node in example.nodes:
        run(example, node, UPDATE_LIBRARY)
    assert read_starts(example) == before
    assert read_starts(example, "ssh") != others, "needrestart has not run"


def test_a_drill_passes(example: Example) -> None:
    if example.system == "tomcat":
        pytest.skip("Tomcat is only built and verified here.")
    example.check_playbook("steadfast.ha.drill", "-e", "drill_confirm=yes drill_fault=isolate")
    report = json.loads((example.directory / "build/drill/report.json").read_text(encoding="utf-8"))
    assert {entry["verdict"] for entry in report["runs"]} == {"pass"}


def test_it_is_uninstalled(example: Example) -> None:
    for system in reversed(example.systems):
        uninstall = (f"steadfast.ha.{system}_uninstall", "-e", "ha_confirm=yes")
        example.check_playbook(*uninstall)
        assert not has_changed(example.check_playbook(*uninstall))
    for node in example.nodes:
        run(example, node, "test ! -e /etc/needrestart/conf.d/steadfast.conf && ! command -v hbctl")
