# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""inventories/web_stack is built, verified and drilled by three commands."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Iterator

import pytest
import yaml
from steadfast_examples import HERE, ROOT, Example
from steadfast_verbs import has_changed, open_example

pytestmark = pytest.mark.logged
SYSTEMS = ["elasticsearch", "redis_cluster", "tomcat", "keepalived"]


class WebStack(Example):
    def read_inventory(self) -> str:
        directory = ROOT / "inventories" / self.name
        inventory = yaml.safe_load((directory / "hosts.yml").read_text())
        for path in directory.glob("group_vars/*.yml"):
            inventory["all"]["children"][path.stem]["vars"] = yaml.safe_load(path.read_text())
        return json.dumps(inventory)

    def list_options(self) -> list[str]:
        return [f"--extra-vars=@{HERE}/examples/{system}.yml" for system in SYSTEMS[:3]]

    def provision(self) -> str:
        return self.check_playbook("steadfast.ha.site")


@pytest.fixture(scope="module")
def stack() -> Iterator[WebStack]:
    with open_example(WebStack("web_stack", "workload")) as example:
        yield example


def read_table(output: str) -> dict[str, str]:
    return dict(re.findall(r"(?m)^(\w+)  .*  (PASSED|FAILED) ", output.partition("Result: verify")[2]))


def test_a_second_run_takes_the_back_ends_first_and_changes_nothing(stack: WebStack) -> None:
    output = stack.provision()
    assert [name for name in re.findall(r"=== Result: (\w+)", output) if name != "node"] == SYSTEMS
    assert not has_changed(output)


def test_verify_ends_with_one_table(stack: WebStack) -> None:
    assert sorted(read_table(stack.check_playbook("steadfast.ha.verify"))) == sorted(SYSTEMS)


def test_all_clusters_are_drilled_with_one_report(stack: WebStack) -> None:
    shutil.rmtree(stack.directory / "build/drill", ignore_errors=True)
    output = stack.check_playbook("steadfast.ha.drill", "-e", "drill_confirm=yes", "-e", "ha_system=all")
    report = json.loads((stack.directory / "build/drill/report.json").read_text())
    assert (report["verdict"], len(report["runs"]), output.count("=== Result: drill")) == ("pass", 16, 1)
    of_user = [run for run in report["runs"] if run["title"].startswith("tomcat")]
    assert [run["fault"]["target"][:-1] for run in of_user] == ["lb"] * 4 + ["app"] * 2
    assert [run["probes"][0]["measures"]["lost_sessions"] for run in of_user] == [0] * 6


def test_a_session_that_ends_between_two_steps_fails_the_drill(stack: WebStack) -> None:
    """A drill that began a new session at each step would pass."""
    units = "steadfast-tomcat@main"
    series = [
        {"fault": "service_stop", "target": "balancer"},
        {"fault": "service_start", "target": "last"},
    ]
    variables = {"drill_confirm": True, "drill_series": series, "drill_report_dir": "build/lost"}
    with stack.start_playbook("steadfast.ha.drill", "-e", json.dumps(variables)) as drill:
        assert drill.stdout
        next(line for line in drill.stdout if "Heal the fault, unless" in line)
        for command in (f"systemctl kill --signal=KILL {units}; systemctl stop {units}", f"systemctl start {units}"):
            for node in stack.groups["tomcat"]:
                stack.lab.execute(node, "sh", "-c", command, timeout=300)
        output = drill.stdout.read()
    assert drill.returncode, output
    assert "sessions lost (ids, not values) 1" in output
