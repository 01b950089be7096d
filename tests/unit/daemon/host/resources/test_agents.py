# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.config.classic_scripts import SCRIPTS, check_argument_count
from module_utils.daemon.config.model import Service
from module_utils.daemon.config.resolve import Kind
from module_utils.daemon.host.process.worker import Outcome
from module_utils.daemon.host.resources.agents import (
    Agent,
    AgentNotFoundError,
    AgentPaths,
    Status,
    build_script_environment,
    read_status,
)

WEB = Service("web", ("8080",), "web::8080")


class NoMachine:
    def is_masked(self, _unit: str) -> bool:
        return False

    def is_executable(self, path: str) -> bool:
        return path == "/etc/ha.d/resource.d/web"

    def has_unit(self, unit: str) -> bool:
        return unit == "nginx.service"


def build_paths(*, systemd: bool = False) -> AgentPaths:
    machine: Any = NoMachine()
    return AgentPaths(machine, systemd=systemd, environment=(("HA_CURHOST", "n1"),))


@pytest.mark.parametrize(
    ("output", "running"),
    [
        ("web is running", True),
        ("Running", True),
        ("OK", True),
        ("web is not running", False),
        ("web is NOT running", False),
        ("Resource is stopped", False),
        ("running? no, not running", False),
        ("", False),
    ],
)
def test_a_script_s_status_is_read_by_its_words(output: str, running: bool) -> None:
    agent = Agent(WEB, Kind.RESOURCE_D, "/x")
    assert _is_running(agent, Outcome(0, output)) is running
    assert _is_running(agent, Outcome(3, output)) is running  # the exit code says nothing


def test_agents_are_read_by_their_exit_code() -> None:
    agent = Agent(WEB, Kind.OCF, "/x")
    assert _is_running(agent, Outcome(0, ""))
    assert not _is_running(agent, Outcome(7, "running"))
    assert not _is_running(agent, Outcome(None, "running", timed_out=True))


def test_scripts_get_their_arguments_before_the_action() -> None:
    task = build_paths().build_task(build_paths().find_agent(WEB), "start", 1)
    assert task.argv == ("/etc/ha.d/resource.d/web", "8080", "start")
    assert dict(task.env)["HA_CURHOST"] == "n1"


def test_ocf_agents_get_parameters_in_the_environment_and_monitor_for_status() -> None:
    service = Service("ocf:heartbeat:Filesystem", ("device=/dev/vdb", "directory=/srv"), "ocf:heartbeat:Filesystem::x")
    task = build_paths().build_task(
        Agent(service, Kind.OCF, "/usr/lib/ocf/resource.d/heartbeat/Filesystem"), "status", 1
    )
    env = dict(task.env)
    assert task.argv == ("/usr/lib/ocf/resource.d/heartbeat/Filesystem", "monitor")
    assert (env["OCF_RESKEY_device"], env["OCF_RESKEY_directory"]) == ("/dev/vdb", "/srv")
    assert (env["OCF_RESOURCE_PROVIDER"], env["OCF_RESOURCE_TYPE"]) == ("heartbeat", "Filesystem")
    assert env["OCF_ROOT"] == "/usr/lib/ocf"


def test_units_are_asked_for_by_systemctl() -> None:
    agent = build_paths().find_agent(Service("nginx"))
    assert build_paths().build_task(agent, "start", 1).argv == ("systemctl", "start", "nginx.service")
    assert build_paths(systemd=True).build_task(agent, "status", 1).argv[:2] == ("systemctl", "show")


def test_under_systemd_scripts_run_outside_the_daemon_s_sandbox_and_can_be_killed_whole() -> None:
    task = build_paths(systemd=True).build_task(build_paths().find_agent(WEB), "start", 7)
    separator = task.argv.index("--")
    options = task.argv[:separator]
    assert options[0] == "systemd-run"
    assert {"--wait", "--collect", "--pipe", "--setenv=HA_CURHOST=n1"} <= set(options)
    assert "--property=DefaultDependencies=no" in options, "or no stop script runs at a reboot"
    assert task.argv[separator + 1 :] == ("/etc/ha.d/resource.d/web", "8080", "start")
    unit = next(option for option in options if option.startswith("--unit=")).partition("=")[2]
    assert task.on_timeout == ("systemctl", "kill", "--signal=KILL", unit)
    other = build_paths(systemd=True).build_task(build_paths().find_agent(WEB), "start", 8).argv
    assert f"--unit={unit}" not in other


def test_a_missing_service_is_named() -> None:
    with pytest.raises(AgentNotFoundError, match="'httpd'"):
        build_paths().find_agent(Service("httpd"))


def test_scripts_see_directives_and_env_lines() -> None:
    env = build_script_environment({"deadtime": "2", "auto_failback": "on"}, (("SITE", "b"),), "n1", "/etc/ha.d")
    assert (env["HA_deadtime"], env["HA_SITE"], env["HA_CURHOST"], env["HA_NICEFAILBACK"]) == ("2", "b", "n1", "yes")
    assert build_script_environment({"auto_failback": "legacy"}, (), "n1", "/x")["HA_NICEFAILBACK"] == "no"


def test_an_agent_gets_what_the_script_of_the_c_package_gave_it() -> None:
    class WithAgents(NoMachine):
        def is_executable(self, path: str) -> bool:
            return path.startswith("/usr/lib/ocf/")

    machine: Any = WithAgents()
    toolbox = AgentPaths(machine)
    seen = set()
    for line in (Path(__file__).parents[4] / "vectors" / "tools" / "resource.d.txt").read_text().splitlines():
        text, *recorded = line.split("|")
        name, *arguments = text.split("::")
        task = toolbox.build_task(toolbox.find_agent(Service(name, tuple(arguments), text)), "status", 1)
        assert task.argv == (f"/usr/lib/ocf/resource.d/heartbeat/{name}", "monitor")
        parameters = [
            f"{key}={value}" for key, value in task.env if key.startswith(("OCF_RESKEY", "OCF_RESOURCE_INSTANCE"))
        ]
        assert parameters == [entry.strip() for entry in recorded]
        assert not check_argument_count(name, arguments)
        seen.add(name)
    assert seen == set(SCRIPTS)


def test_fsck_and_slow_services_get_their_time() -> None:
    def limits(name: str, timeout_ms: int = 0) -> list[float]:
        agent = Agent(Service(text=name, name=name, arguments=()), Kind.RESOURCE_D, f"/etc/ha.d/resource.d/{name}")
        box = AgentPaths.for_this_machine("/etc/ha.d", {}, timeout_ms)
        return [box.build_task(agent, action, 1).timeout_s for action in ("start", "stop", "status")]

    assert limits("nginx") == [60, 60, 20]
    assert limits("Filesystem") == [3600, 60, 20]
    assert limits("nginx", 300_000) == limits("Filesystem", 300_000) == [300, 300, 20]


def _is_running(agent: Agent, outcome: Outcome) -> bool:
    return read_status(agent, outcome) is Status.RUNNING


@pytest.mark.parametrize(
    ("kind", "outcome", "status"),
    [
        (Kind.SYSTEMD, Outcome(0, "ActiveState=active\n"), Status.RUNNING),
        (Kind.SYSTEMD, Outcome(0, "ActiveState=deactivating\n"), Status.CHANGING),
        (Kind.SYSTEMD, Outcome(0, "ActiveState=activating\n"), Status.CHANGING),
        (Kind.SYSTEMD, Outcome(0, "ActiveState=failed\nResult=timeout\nControlGroup=\n"), Status.STOPPED),
        (Kind.SYSTEMD, Outcome(0, "ActiveState=failed\nResult=timeout\nControlGroup=/db\n"), Status.LEFTOVER),
        (Kind.SYSTEMD, Outcome(0, "ActiveState=failed\nSendSIGKILL=no\nControlGroup=/db\n"), Status.LEFTOVER),
        (Kind.SYSTEMD, Outcome(0, "ActiveState=failed\nKillMode=process\nControlGroup=/ssh\n"), Status.STOPPED),
        (Kind.SYSTEMD, Outcome(1, "Failed to retrieve unit state: Connection timed out\n"), Status.UNKNOWN),
        (Kind.INIT_D, Outcome(3, "db.service\n  Active: deactivating (stop)\nlog: shut down OK"), Status.CHANGING),
        (Kind.INIT_D, Outcome(3, "db.service\n  Active: inactive (dead)\nlog: running"), Status.STOPPED),
        (Kind.RESOURCE_D, Outcome(1, "Usage: db start|stop"), Status.UNKNOWN),
        (Kind.RESOURCE_D, Outcome(0, ""), Status.ASSUMED),
        (Kind.RESOURCE_D, Outcome(0, "stopped"), Status.STOPPED),
        (Kind.OCF, Outcome(1), Status.FAILED),
    ],
)
def test_not_active_is_not_always_stopped(kind: Kind, outcome: Outcome, status: Status) -> None:
    assert read_status(Agent(Service("db"), kind, "db"), outcome) is status
