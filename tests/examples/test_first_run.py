# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of each page builds its cluster as a user runs it, and is a guest on the machines."""

from __future__ import annotations

import base64
import json
import re
from pathlib import Path
from typing import Any

import pytest
from steadfast_changes import find_unplanned
from steadfast_examples import HERE
from steadfast_user import UserExample

pytestmark = pytest.mark.logged

HELP_OF_THE_LAB = {"steadfast_quick.py", "sitecustomize.py", "steadfast_lab.py", "fork_server.py", "LAB_BYTECODE"}
START_PROGRAMS = {
    "keepalived": "/usr/sbin/keepalived",
    "pacemaker": "/usr/sbin/corosync",
    "redis_cluster": "/etc/steadfast-redis/guard.py",
    "elasticsearch": "/usr/share/elasticsearch/bin/elasticsearch /opt/*/bin/elasticsearch",
    "tomcat": "/usr/share/tomcat*/bin/catalina.sh",
}


def report_who_runs(example: UserExample, by_lab: bool) -> list[dict[str, Any]]:
    options = ["-e", "ansible_pipelining=true ansible_become=false"] if by_lab else []
    output = example.check_playbook(str(HERE / "examples" / "who_runs.yml"), *options, by_lab=by_lab)
    reports = [json.loads(base64.b64decode(text)) for text in re.findall(r"REPORT ([\w+/=]+)", output)]
    assert len(reports) == len(example.nodes)
    return reports


def find_help_of_the_lab(report: dict[str, Any]) -> set[str]:
    on_controller = {Path(file).name for file in report["files"] if Path(file).is_relative_to(HERE)}
    return on_controller | {name for name in HELP_OF_THE_LAB if name in report["module"]}


@pytest.mark.only_for("readme")
def test_the_first_command_prints_a_plan_that_one_reads(machines: UserExample) -> None:
    machines.write_file("ansible.cfg", "[defaults]\nstdout_callback = steadfast.ha.brief\n")
    output = machines.check_playbook("steadfast.ha.heartbeat", "--check", "--diff")
    machines.write_file("ansible.cfg", "")
    assert len(output.splitlines()) <= 70, output
    assert output.count("\n+ucast eth0") == 2
    assert "new: /etc/systemd/system/heartbeat.service" in output


def test_the_first_run_changes_only_what_its_plan_names_and_its_own_files(built: UserExample) -> None:
    unplanned = [f"{node}: {change}" for node, run in built.read_first_run().items() for change in find_unplanned(run)]
    assert not unplanned, "\n".join(unplanned[:80])


def test_the_other_service_still_answers_its_clients(built: UserExample) -> None:
    for node in built.nodes:
        address = built.lab.state.plan.node(node).cable("service").ipv4
        assert "@RSYNCD" in built.shell("client", f"timeout 30 bash -c 'head -n 1 </dev/tcp/{address}/873'")


def test_an_ordinary_account_runs_an_unpatched_ansible_over_ssh_with_sudo(built: UserExample) -> None:
    for report in report_who_runs(built, by_lab=False):
        assert find_help_of_the_lab(report) == set()
        assert re.search(r"(?m)^Uid:(\t[1-9]\d*){4}$", report["status"])
        assert re.search(r"(?m)^CapPrm:\t0+$", report["status"])
        assert "NoNewPrivs:\t1" in report["status"], "sudo must not work on the controller"
        assert "SUDO_USER=admin" in report["module"]
        assert re.search(r"(?m)^sshd\S*: admin", report["module"])
    # The same report does show that help where it is used.
    assert find_help_of_the_lab(report_who_runs(built, by_lab=True)[0]) >= HELP_OF_THE_LAB


def test_a_second_run_changes_nothing(example: UserExample) -> None:
    output = example.check_playbook(f"steadfast.ha.{example.system}")
    changed = dict(re.findall(r"(?m)^(\S+) +: ok=\d+ +changed=(\d+)", output))
    assert changed == dict.fromkeys([*example.nodes, "localhost"], "0")


@pytest.mark.only_for(*START_PROGRAMS)
def test_verify_warns_of_a_missing_program_that_the_next_start_needs(example: UserExample) -> None:
    find = f"realpath --canonicalize-existing {START_PROGRAMS[example.name]} 2>/dev/null; true"
    paths = [(node, path) for node in example.nodes for path in example.shell(node, find).split()]
    assert paths
    for node, path in paths:
        example.shell(node, f"mv {path} {path}.away")
    output = " ".join(example.run_playbook(f"steadfast.ha.{example.system}_verify")[1].split())
    for node, path in paths:
        example.shell(node, f"mv {path}.away {path}")
    for _node, path in paths:
        assert f"/{Path(path).name}: it is damaged or missing" in output


@pytest.mark.only_for("heartbeat")
def test_verify_names_a_damaged_program_and_a_run_repairs_it(example: UserExample) -> None:
    example.shell("web2", "truncate --size=100000 /usr/local/lib/steadfast/heartbeat.pyz")
    code, output = example.run_playbook("steadfast.ha.heartbeat_verify")
    assert code
    assert "/usr/local/lib/steadfast/heartbeat.pyz: it is damaged or missing" in " ".join(output.split())
    example.check_playbook("steadfast.ha.heartbeat")
    example.shell("web2", "/usr/local/sbin/hbctl status")
