# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pytest plugin for scenarios: the lab and its machines as fixtures.

Testinfra reaches the machines as Ansible does in scenarios, by entering them.

* `lab`: the running lab, to break things (`lab.power_off("node1")`).
* `hosts`: name -> testinfra host.
* `node`: the test runs once per machine of the groups named by `@pytest.mark.groups("heartbeat")`, and without that
  mark once per machine that is not in the group `lab_clients`.
* `client`: the first machine of the group `lab_clients`.
* `proof`: the directory where the scenario's runs and drills leave their records.
* `runs`: what each playbook run of the scenario changed, see `steadfast_runs.py`.
* `drills`: the scenario's drills by title, from its report.

A scenario whose tests break the cluster themselves has no `test_long_list.py`. Its long tests have the mark
`@pytest.mark.full_list`, and run only with `STEADFAST_FULL=1`. This is the only reason to skip a test of a scenario.

A record that is missing is a failure. Tests of what the side effects have left are in `tests_after/`, which Molecule's
sequence runs after them and not before.
"""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
from steadfast_runs import Drills, Runs, drills_of
from testinfra.backend.base import BaseBackend, CommandResult
from testinfra.host import Host

from plugins.plugin_utils.lab import Lab
from plugins.plugin_utils.lab.entering import run_in
from plugins.plugin_utils.lab.errors import LabError
from plugins.plugin_utils.lab.process import is_alive

CLIENTS = "lab_clients"


def lab_name() -> str:
    """Return the name of the lab under test: `STEADFAST_LAB`, else the Molecule scenario's name."""
    name = os.environ.get("STEADFAST_LAB") or os.environ.get("MOLECULE_SCENARIO_NAME")
    if not name:
        raise pytest.UsageError("no lab is chosen: set STEADFAST_LAB=NAME")
    return name


def runs_full_list() -> bool:
    """Return whether the scenario runs its long list: `STEADFAST_FULL`, read as Ansible reads a boolean."""
    return os.environ.get("STEADFAST_FULL", "").lower() in ("1", "true", "yes", "on", "y", "t")


def proof_directory() -> Path:
    """Return the directory of the scenario's records: `STEADFAST_PROOF`, which Molecule sets."""
    if not os.environ.get("STEADFAST_PROOF"):
        raise pytest.UsageError("set the directory of the scenario's records: STEADFAST_PROOF=build/molecule/NAME")
    return Path(os.environ["STEADFAST_PROOF"])


def pytest_configure(config: pytest.Config) -> None:
    """Declare the marks."""
    config.addinivalue_line("markers", "full_list: the test needs the long list of drills (STEADFAST_FULL=1)")
    config.addinivalue_line(
        "markers", "groups(*names): inventory groups whose machines the fixture `node` walks through"
    )


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run a test that asks for `node` once per machine."""
    if "node" not in metafunc.fixturenames:
        return
    mark = metafunc.definition.get_closest_marker("groups")
    plan = Lab.open(lab_name()).state.plan
    names = [
        node.name for node in plan.nodes if (set(mark.args) & set(node.groups) if mark else CLIENTS not in node.groups)
    ]
    if mark and not names:
        raise pytest.UsageError(f"no machine of lab {plan.lab} is in: {', '.join(mark.args)}")
    metafunc.parametrize("node", names, indirect=True, scope="session")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Skip what belongs to the long list when only the core is run."""
    if runs_full_list():
        return
    for item in items:
        if item.get_closest_marker("full_list"):
            item.add_marker(pytest.mark.skip(reason="only in the long list: STEADFAST_FULL=1"))


@pytest.fixture(scope="session")
def lab() -> Lab:
    """Return the running lab."""
    return Lab.open(lab_name())


class LabBackend(BaseBackend):
    """A testinfra backend that enters the namespaces of a machine."""

    NAME = "steadfast_lab"

    def __init__(self, lab: Lab, name: str) -> None:
        super().__init__(lab.container(name))
        self.lab = lab
        self.name = name

    def run(self, command: str, *args: str, **_kwargs: Any) -> CommandResult:
        """Run a command line; `args` are quoted into it. The machine may have been switched off and on since."""
        line = self.get_command(command, *args)
        node_state = Lab.open(self.lab.identity.lab).state.nodes[self.name]
        if not is_alive(node_state.pid, node_state.started):
            raise LabError(f"{self.name} is off: cannot run a command on it")
        code, out, err = run_in(node_state.pid, ["/bin/sh", "-c", line])
        return self.result(code, self.encode(line), out, err)


def connect_hosts(lab: Lab) -> dict[str, Host]:
    """Return all machines of a lab by name."""
    return {node.name: Host(LabBackend(lab, node.name)) for node in lab.state.plan.nodes}


@pytest.fixture(scope="session")
def hosts(lab: Lab) -> dict[str, Host]:
    """Return all machines by name."""
    return connect_hosts(lab)


@pytest.fixture(scope="session")
def node(request: pytest.FixtureRequest, hosts: dict[str, Host]) -> Host:
    """Return the machine that this run of the test is for."""
    return hosts[request.param]


@pytest.fixture(scope="session")
def client(lab: Lab, hosts: dict[str, Host]) -> Host:
    """Return the machine that stands for the users."""
    for plan in lab.state.plan.nodes:
        if CLIENTS in plan.groups:
            return hosts[plan.name]
    raise pytest.UsageError(f"lab {lab.identity.lab} has no machine in the group {CLIENTS}")


@pytest.fixture(scope="session")
def proof() -> Path:
    """Return the directory of the scenario's records."""
    return proof_directory()


@pytest.fixture(scope="session")
def runs(proof: Path) -> Runs:
    """Return what the playbook runs changed."""
    return Runs.read(proof / "runs")


@pytest.fixture(scope="session")
def drills(proof: Path) -> Drills:
    """Return the drills of the scenario's report, by title."""
    return drills_of(proof / "report.json", "side_effect.yml")
