# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resource scripts: where a service's script is found, how it is called, and what its answer means.

The reading of ``status`` follows Linux-HA heartbeat 3.0.6; OCF agents follow the OCF resource agent API 1.0/1.1;
where a name is looked for is the settings' rule, so that a check and the daemon agree.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING

from .worker import Outcome, Task

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..settings.machine import Machine
    from ..settings.model import Service
from ..settings import classic_scripts
from ..settings.resolve import Kind, resolve_service
from ..settings.this_machine import ThisMachine

TIMEOUT_S = {"status": 20.0, "start": 60.0, "stop": 60.0}
#: Filesystem may run fsck before it mounts, and an fsck that is killed can damage the disk.
FSCK_S = 3600.0
OCF_ROOT = "/usr/lib/ocf"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#: Without this, systemd starts no transient unit while the machine shuts down.
ALSO_AT_SHUTDOWN = "--property=DefaultDependencies=no"
#: how systemd-run and systemctl begin when they have not reached the script or unit
_NOT_ASKED = ("Failed to start transient", "Failed to connect to bus", "Failed to connect to system scope bus")


@dataclass(frozen=True)
class Agent:
    """A service, found on this machine. ``path``: the script, or the unit's name."""

    service: Service
    kind: Kind
    path: str
    launcher: tuple[str, ...] = ()


class AgentNotFoundError(LookupError):
    """No script or unit of that name; the text is a complete sentence."""


@dataclass(frozen=True)
class Toolbox:
    """Where services are looked for, and how they are called. ``systemd``: is it running here?"""

    machine: Machine
    config_directory: str = "/etc/ha.d"
    systemd: bool = False
    environment: tuple[tuple[str, str], ...] = ()
    #: ``resource_timeout`` of ha.cf; 0 without that line
    timeout_ms: int = 0

    @classmethod
    def of_this_machine(cls, config_directory: str, environment: Mapping[str, str], timeout_ms: int = 0) -> Toolbox:
        """The usual places, and whether systemd runs (sd_booted(3))."""
        booted = os.path.isdir("/run/systemd/system")
        return cls(
            ThisMachine(config_directory), config_directory, booted, tuple(sorted(environment.items())), timeout_ms
        )

    def find(self, service: Service) -> Agent:
        """The agent of a service; raises AgentNotFoundError. A few stat calls, only when a service is to be run."""
        found = resolve_service(service.name, self.machine, self.config_directory, service.arguments)
        if found is None:
            raise AgentNotFoundError(f"'{service.name}' is no service of this machine")
        return Agent(service, found.kind, found.target, found.launcher)

    def task(self, agent: Agent, action: str, number: int) -> Task:
        """The call for start, stop or status. ``number`` makes the transient unit's name unique."""
        environment = {"PATH": PATH, "LC_ALL": "C", "OCF_ROOT": OCF_ROOT, **dict(self.environment)}
        timeout_s = self._timeout(agent, action)
        if agent.kind is Kind.SYSTEMD:
            verb = "is-active" if action == "status" else action
            argv: tuple[str, ...] = ("systemctl", verb, agent.path)
            return Task(argv, tuple(sorted(environment.items())), timeout_s)
        if agent.kind is Kind.OCF:
            environment.update(_ocf_environment(agent))
            argv = (agent.path, "monitor" if action == "status" else action)
        else:
            argv = (*(() if action == "status" else agent.launcher), agent.path, *agent.service.arguments, action)
        env = tuple(sorted(environment.items()))
        if not self.systemd:
            return Task(argv, env, timeout_s)
        unit = f"heartbeat-agent-{os.getpid()}-{number}.service"
        return Task(transient(unit, argv, env), env, timeout_s, on_timeout=kill_unit(unit))

    def _timeout(self, agent: Agent, action: str) -> float:
        if self.timeout_ms and action != "status":
            return self.timeout_ms / 1000
        return FSCK_S if (os.path.basename(agent.path), action) == ("Filesystem", "start") else TIMEOUT_S[action]


def is_running(agent: Agent, outcome: Outcome) -> bool:
    """What an answer to status means.

    Scripts are read by their words, as Linux-HA does: "not running" is no; running, Running or OK is yes; else no.
    """
    if agent.kind in (Kind.OCF, Kind.SYSTEMD):
        return outcome.code == 0
    text = outcome.output
    if "not running" in text.lower():
        return False
    return any(word in text for word in ("Running", "running", "OK"))


def has_answered(outcome: Outcome) -> bool:
    """Did the call reach the script, and did that end in time?"""
    return not outcome.timed_out and not outcome.output.startswith(_NOT_ASKED)


def script_environment(
    parameters: Mapping[str, str], extra: Sequence[tuple[str, str]], node: str, directory: str
) -> dict[str, str]:
    """``HA_<directive>`` for every parameter, ``env`` lines, and what the scripts' shell functions expect."""
    found = {f"HA_{name}": value for name, value in parameters.items()}
    found.update({f"HA_{name}": value for name, value in extra})
    found.update(HA_CURHOST=node, HA_DIR=directory, HA_FUNCS=os.path.join(directory, "shellfuncs"))
    found.update(
        HA_DATEFMT="%Y/%m/%d_%T ", HA_NICEFAILBACK="yes" if parameters.get("auto_failback") != "legacy" else "no"
    )
    found["HA_LOGFILE"] = parameters.get("logfile", "")
    found["HA_DEBUGLOG"] = parameters.get("debugfile", "")
    found["HA_LOGFACILITY"] = parameters.get("logfacility", "none")
    return {name: value for name, value in found.items() if "\0" not in name + value}


def _ocf_environment(agent: Agent) -> dict[str, str]:
    name, arguments = agent.service.name, agent.service.arguments
    provider, kind = agent.path.split("/")[-2:]
    if name in classic_scripts.SCRIPTS:
        instance, given = classic_scripts.instance(name, arguments), classic_scripts.parameters(name, arguments)
    else:
        instance = "".join(c if c.isalnum() else "_" for c in agent.service.text or kind)
        given = dict(argument.split("=", 1) for argument in arguments if "=" in argument)
    return {
        "OCF_RA_VERSION_MAJOR": "1",
        "OCF_RA_VERSION_MINOR": "0",
        "OCF_RESOURCE_PROVIDER": provider,
        "OCF_RESOURCE_TYPE": kind,
        "OCF_RESOURCE_INSTANCE": instance,
        **{f"OCF_RESKEY_{key}": value for key, value in given.items()},
    }


def transient(unit: str, argv: Sequence[str], env: Sequence[tuple[str, str]]) -> tuple[str, ...]:
    """The command in a unit of its own: outside the daemon's sandbox, and what it leaves running outlives it."""
    options = ("--quiet", "--wait", "--collect", "--pipe", f"--unit={unit}", "--service-type=oneshot")
    settings = ("--property=KillMode=process", "--property=SendSIGHUP=no", ALSO_AT_SHUTDOWN)
    return ("systemd-run", *options, *settings, *(f"--setenv={name}={value}" for name, value in env), "--", *argv)


def kill_unit(unit: str) -> tuple[str, ...]:
    """What ends such a unit."""
    return ("systemctl", "kill", "--signal=KILL", unit)
