# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resource agents: finds a service's script, builds its calls, and interprets their results.

``status`` is interpreted as in Linux-HA heartbeat 3.0.6. OCF agents follow the OCF resource agent API 1.0/1.1. The
search for a name is in ``config.resolve``, so that ``hbctl check`` and the daemon agree.
"""

from __future__ import annotations

import enum
import hashlib
import os
import re
import shutil
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..process.transient_units import LAUNCH_ERRORS, OCF_ROOT, PATH, build_kill_command, wrap_in_transient_unit
from ..process.worker import Outcome, Task

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...config.machine import Machine
    from ...config.model import Service
from ...config import classic_scripts
from ...config.resolve import Kind, resolve_service
from ...config.this_machine import ThisMachine
from ..process.root_guard import NOT_RUN

TIMEOUT_S = {"status": 20.0, "start": 60.0, "stop": 60.0}
#: Filesystem may run fsck before it mounts, and an fsck that is killed can damage the disk.
FSCK_S = 3600.0


class Status(enum.Enum):
    """What a status call says about a service."""

    RUNNING = "running"
    ASSUMED = "assumed"  # exit code 0 without a keyword: running by LSB, but the script may not support status
    CHANGING = "changing"  # systemd is starting or stopping it
    FAILED = "failed"  # it does not work, and parts of it may be left
    LEFTOVER = "leftover"  # systemd has given up stopping it, and its processes still run
    STOPPED = "stopped"
    UNKNOWN = "unknown"


#: Exit codes of ``monitor``: success, not installed, not running, promoted, degraded, degraded and promoted.
_OCF_STATUS = {5: Status.STOPPED, 7: Status.STOPPED, **dict.fromkeys((0, 8, 190, 191), Status.RUNNING)}
_UNIT_PROPERTIES = "ActiveState,Result,ControlGroup,MainPID,TasksCurrent,KillMode,SendSIGKILL,TriggeredBy"
_UNIT_STATUS = {
    **dict.fromkeys(("active", "reloading", "refreshing"), Status.RUNNING),
    **dict.fromkeys(("activating", "deactivating", "maintenance"), Status.CHANGING),
    **dict.fromkeys(("inactive", "failed"), Status.STOPPED),
}
_ACTIVE_LINE = re.compile(r"^\s*Active: (\w+)", re.MULTILINE)
_TRIGGERS_LINE = re.compile(r"^TriggeredBy=(.*)", re.MULTILINE)
_STOPPED_WORDS = re.compile(r"stopped|dead|down|inactive|unused", re.IGNORECASE)


@dataclass(frozen=True)
class Agent:
    """A service, found on this machine. ``path``: the script, or the unit's name. ``triggers``: the socket, path and
    timer units that would start that unit again, and so are stopped and started with it."""

    service: Service
    kind: Kind
    path: str
    launcher: tuple[str, ...] = ()
    triggers: tuple[str, ...] = ()

    def is_unit(self) -> bool:
        """Return whether the service is a systemd unit."""
        return self.kind is Kind.SYSTEMD


class AgentNotFoundError(LookupError):
    """No script or unit of that name; the text is a complete sentence."""


@dataclass(frozen=True)
class AgentPaths:
    """Where agents are searched, and the settings for calling them. ``systemd``: whether it runs on this machine."""

    machine: Machine
    config_directory: str = "/etc/ha.d"
    systemd: bool = False
    environment: tuple[tuple[str, str], ...] = ()
    #: ``resource_timeout`` of ha.cf; 0 without that line
    timeout_ms: int = 0
    #: for the lock files of scripts; empty: no locks
    lock_directory: str = ""

    @classmethod
    def for_this_machine(cls, config_directory: str, environment: Mapping[str, str], timeout_ms: int = 0) -> AgentPaths:
        """Create the paths for this machine, and detect systemd (sd_booted(3))."""
        booted = os.path.isdir("/run/systemd/system")
        return cls(
            ThisMachine(config_directory), config_directory, booted, tuple(sorted(environment.items())), timeout_ms
        )

    def find_agent(self, service: Service) -> Agent:
        """Return the agent of a service; raises AgentNotFoundError. A few stat calls, only when a service is to be
        run.
        """
        resolution = resolve_service(service.name, self.machine, self.config_directory, service.arguments)
        if resolution is None:
            raise AgentNotFoundError(f"no script or systemd unit '{service.name}' on this machine")
        return Agent(service, resolution.kind, resolution.target, resolution.launcher)

    def build_task(self, agent: Agent, action: str, number: int, *, monitor: bool = False) -> Task:
        """Build the call for start, stop or status. ``number`` makes the transient unit's name unique.

        ``monitor``: the call is repeated at each interval, so it waits for no other call and is not logged.
        """
        environment = {"PATH": PATH, "LC_ALL": "C", "OCF_ROOT": OCF_ROOT, **dict(self.environment)}
        timeout_s = self._get_timeout(agent, action)
        if agent.kind is Kind.SYSTEMD:
            verb = ("show", f"--property={_UNIT_PROPERTIES}") if action == "status" else (action, *agent.triggers)
            argv: tuple[str, ...] = ("systemctl", *verb, agent.path)
            return Task(argv, tuple(sorted(environment.items())), timeout_s)
        if agent.kind is Kind.OCF:
            environment.update(_build_ocf_environment(agent))
            argv = (agent.path, "monitor" if action == "status" else action)
        else:
            argv = (*(() if action == "status" else agent.launcher), agent.path, *agent.service.arguments, action)
        env = tuple(sorted(environment.items()))
        argv = argv if monitor else (*self._build_lock_command(agent, timeout_s), *argv)
        if not self.systemd:
            return Task(argv, env, timeout_s)
        unit = f"heartbeat-agent-{os.getpid()}-{number}.service"
        return Task(
            wrap_in_transient_unit(unit, argv, env, quiet=monitor), env, timeout_s, on_timeout=build_kill_command(unit)
        )

    def _build_lock_command(self, agent: Agent, timeout_s: float) -> tuple[str, ...]:
        """Return the command prefix that runs a script under a lock and a time limit; empty if no lock can be used.

        A script outlives a daemon that crashes. The lock makes the next daemon's call wait for it. The time limit is
        needed because no daemon is left to kill the script if it hangs.
        """
        flock = shutil.which("flock", path=PATH) if self.lock_directory else None
        # An init script looks at its parent process to decide whether it passes the call on to systemd.
        if flock is None or (self.systemd and agent.kind is Kind.INIT_D):
            return ()
        name = hashlib.sha256(os.fsencode(agent.service.label())).hexdigest()[:16]
        path = os.path.join(self.lock_directory, f"service-{name}.lock")
        try:
            os.close(os.open(path, os.O_RDONLY | os.O_CREAT | os.O_CLOEXEC, 0o600))
        except OSError:
            return ()  # a missing lock must not keep a service from starting
        timeout = shutil.which("timeout", path=PATH)
        limit = (timeout, "--signal=KILL", f"{timeout_s + 1:.0f}") if timeout else ()
        return (*limit, flock, "--close", path)

    def _get_timeout(self, agent: Agent, action: str) -> float:
        if self.timeout_ms and action != "status":
            return self.timeout_ms / 1000
        return FSCK_S if (os.path.basename(agent.path), action) == ("Filesystem", "start") else TIMEOUT_S[action]


def read_status(agent: Agent, outcome: Outcome) -> Status:
    """Interpret the result of a status call.

    The output of a script is read as in Linux-HA: "not running" means stopped; running, Running or OK mean running.
    """
    if outcome.code is None or not was_called(outcome):
        return Status.UNKNOWN
    text = outcome.output
    if agent.kind is Kind.OCF:
        return _OCF_STATUS.get(outcome.code, Status.FAILED)
    if agent.is_unit():
        return _read_unit_status(dict(line.partition("=")[::2] for line in text.splitlines()))
    unit_state = _ACTIVE_LINE.search(text)  # an init script that has passed the call on to systemctl
    if unit_state:
        return _UNIT_STATUS.get(unit_state[1], Status.UNKNOWN)
    if "not running" in text.lower():
        return Status.STOPPED
    if any(word in text for word in ("Running", "running", "OK")):
        return Status.RUNNING
    if "usage" in text.lower():
        return Status.UNKNOWN
    return Status.ASSUMED if outcome.ok and not _STOPPED_WORDS.search(text) else Status.STOPPED


def read_triggers(outcome: Outcome) -> tuple[str, ...]:
    """Return the socket, path and timer units in the answer to a unit's status call."""
    units = (unit for line in _TRIGGERS_LINE.findall(outcome.output) for unit in line.split())
    return tuple(unit for unit in units if unit.endswith((".socket", ".path", ".timer")))


def read_main_pid(outcome: Outcome) -> str:
    """Return the main process in the answer to a unit's status call, or ''."""
    return "".join(re.findall(r"(?m)^MainPID=(\d+)", outcome.output))


def has_tasks(outcome: Outcome) -> bool:
    """Return whether the answer to a unit's status call shows a process. Not every machine counts tasks."""
    return bool(re.search(r"(?m)^(MainPID|TasksCurrent)=[1-9]", outcome.output))


def _read_unit_status(unit: Mapping[str, str]) -> Status:
    """Return the status of a systemd unit from its properties.

    A failed unit may still have processes: its stop has timed out, or it may not kill them (systemd.kill(5)).
    """
    has_processes = bool(unit.get("ControlGroup")) and unit.get("TasksCurrent") != "0"
    may_survive = unit.get("Result") == "timeout" or unit.get("SendSIGKILL") == "no" or unit.get("KillMode") == "none"
    if unit.get("ActiveState") == "failed" and has_processes and may_survive:
        return Status.LEFTOVER
    return _UNIT_STATUS.get(unit.get("ActiveState", ""), Status.UNKNOWN)


def was_called(outcome: Outcome) -> bool:
    """Return whether the call reached the script or the unit."""
    return not outcome.output.startswith(LAUNCH_ERRORS) and not outcome.error.startswith(NOT_RUN)


def build_script_environment(
    parameters: Mapping[str, str], extra: Sequence[tuple[str, str]], node: str, directory: str
) -> dict[str, str]:
    """Build the environment of scripts: ``HA_<directive>``, the ``env`` lines, and the variables for shellfuncs."""
    variables = {f"HA_{name}": value for name, value in parameters.items()}
    variables.update({f"HA_{name}": value for name, value in extra})
    variables.update(HA_CURHOST=node, HA_DIR=directory, HA_FUNCS=os.path.join(directory, "shellfuncs"))
    variables.update(
        HA_DATEFMT="%Y/%m/%d_%T ", HA_NICEFAILBACK="yes" if parameters.get("auto_failback") != "legacy" else "no"
    )
    variables["HA_LOGFILE"] = parameters.get("logfile", "")
    variables["HA_DEBUGLOG"] = parameters.get("debugfile", "")
    variables["HA_LOGFACILITY"] = parameters.get("logfacility", "none")
    return {name: value for name, value in variables.items() if "\0" not in name + value}


def _build_ocf_environment(agent: Agent) -> dict[str, str]:
    name = agent.service.name
    arguments = agent.service.arguments
    provider, kind = agent.path.split("/")[-2:]
    if name in classic_scripts.SCRIPTS:
        instance = classic_scripts.build_instance_name(name, arguments)
        parameters = classic_scripts.build_ocf_parameters(name, arguments)
    else:
        instance = "".join(c if c.isalnum() else "_" for c in agent.service.text or kind)
        parameters = dict(argument.split("=", 1) for argument in arguments if "=" in argument)
    return {
        "OCF_RA_VERSION_MAJOR": "1",
        "OCF_RA_VERSION_MINOR": "0",
        "OCF_RESOURCE_PROVIDER": provider,
        "OCF_RESOURCE_TYPE": kind,
        "OCF_RESOURCE_INSTANCE": instance,
        **{f"OCF_RESKEY_{key}": value for key, value in parameters.items()},
    }
