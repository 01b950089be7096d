# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives a systemd unit to a process that was started by hand, without a restart.

systemctl can then stop it, and start it as it was. The unit does not start at boot or after a crash, so readers go on
reporting a process without a unit.
"""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from pathlib import Path
from typing import TypedDict

from ..parsing.text import has_undecoded, show_undecoded
from ..trust.commands import describe_unsafe_command
from ..trust.files import describe_unsafe_files, format_refusal
from . import systemd
from .files import read_text, write_atomically
from .process import HostError, Run, read_arguments, read_environment
from .process_table import BY_HAND_PREFIX, read_process, read_program, read_unit_name

RUNTIME_DIR = "/run/systemd/system"
_SUPERVISORS = ("supervisord", "runsv", "s6-supervise", "supervise")
_LIMITS = {"NOFILE": "open files", "MEMLOCK": "locked memory", "NPROC": "processes"}
_SYSTEMD_VARIABLES = ("INVOCATION_ID", "JOURNAL_STREAM", "NOTIFY_SOCKET", "SYSTEMD_EXEC_PID")


class ProcessUnit(TypedDict):
    """A process without a unit, and the unit that it can get."""

    unit: str
    pid: int
    #: its user and its start time: a pid is reused, and a process can become root by a setuid program
    identity: str
    #: empty for its own command line, which then stays on the node
    command: list[str]
    #: whether the command returns, and leaves a daemon
    forks: bool


def describe_process(name: str, pid: int, command: Sequence[str] = (), *, forks: bool = False) -> ProcessUnit:
    """Return what ``attach_process`` needs. ``name`` is unique on the node, and the same after a restart."""
    unit = f"{BY_HAND_PREFIX}{re.sub(r'[^A-Za-z0-9_-]', '_', name)}.service"
    return ProcessUnit(unit=unit, pid=pid, identity=_read_identity(pid), command=list(command), forks=forks)


def find_supervisor(run: Run, pid: int) -> str:
    """Return the program or the unit that may react to the end of a process, or ''."""
    parent = read_text(f"/proc/{_read_status(pid, 'PPid')}/comm").strip()
    if parent in _SUPERVISORS:
        return parent
    name = read_unit_name(str(pid))
    unit = systemd.read_unit(run, f"{name}.service", "MainPID", "ExecStop", "RemainAfterExit") if name else {}
    reacts = systemd.get_main_pid(unit) == pid or (unit.get("ExecStop") and unit.get("RemainAfterExit") != "yes")
    return f"{name}.service" if reacts else ""


def notice_exit(run: Run, unit: str) -> None:
    """Stop such a unit if its process is gone. With cgroup v1, systemd may notice only the end of its own children."""
    pid = unit.startswith(BY_HAND_PREFIX) and systemd.get_main_pid(systemd.read_unit(run, unit, "MainPID"))
    if pid and not os.path.exists(f"/proc/{pid}/cwd"):
        run(["systemctl", "stop", unit])


def attach_process(run: Run, process: ProcessUnit, directory: str = RUNTIME_DIR) -> None:
    """Write the unit, and move the process and its children into it. Raises HostError, OSError."""
    pid = process["pid"]
    unit = process["unit"]
    notice_exit(run, unit)
    path = f"{directory}/{unit}"
    is_running = systemd.is_running(systemd.read_unit(run, unit, "ActiveState", "MainPID"))
    if is_running and _read_identity(pid) != process["identity"]:
        return  # The unit has started it again.
    if os.path.exists(f"{systemd.ADMIN_DIR}/{unit}"):
        path = f"{systemd.ADMIN_DIR}/{unit}"
    if supervisor := find_supervisor(run, pid):
        raise HostError(f"{supervisor} would react to a stop of process {pid}. Give that a systemd unit of its own")
    text = format_unit(process, f"{path}.env")
    environment = _format_environment(pid)
    write_atomically(f"{path}.env", environment.encode(), 0o600)
    try:
        if not is_running:
            write_atomically(f"{path}.pid", f"{pid:d}\n".encode())
            write_atomically(path, _format_attaching_unit(run, process, f"{path}.pid").encode())
            systemd.systemctl(run, "daemon-reload")
            systemd.systemctl(run, "start", unit)
    finally:
        write_atomically(path, text.encode(), 0o600)
        systemd.systemctl(run, "daemon-reload")
        Path(f"{path}.pid").unlink(missing_ok=True)
    if f"/{unit}\n" not in read_text(f"/proc/{pid}/cgroup"):
        raise HostError(f"process {pid} could not be moved into {unit}. Give it a systemd unit of its own")


def format_unit(process: ProcessUnit, environment_file: str) -> str:
    """Return a unit with the user, directory and limits of the process. Raises HostError, OSError."""
    pid = process["pid"]
    program = read_program(pid)
    if not program:
        raise HostError(f"process {pid} has ended since it was read. Run again")
    command = process["command"] or [program, *read_arguments(pid)[1:]]
    directory = os.readlink(f"/proc/{pid}/cwd")
    users, groups = (set(_read_status(pid, name).split()) for name in ("Uid", "Gid"))
    advice = "Start it with a systemd unit of its own"
    if len(users) != 1 or len(groups) != 1 or not os.path.samefile(f"/proc/{pid}/root", "/"):
        raise HostError(f"process {pid} has changed its user or its root directory. {advice}")
    # A prefix such as + would make systemd run the command as root.
    if not (command[0].startswith("/") and os.access(command[0], os.X_OK)):
        raise HostError(f"process {pid} could not be started again: {command[0]!r} is no program. {advice}")
    if not (os.path.isdir(directory) and directory.isprintable()) or directory.endswith(("\\", " ")):
        raise HostError(f"process {pid} could not be started again in {directory!r}. {advice}")
    if has_undecoded(_format_environment(pid)):
        raise HostError(f"process {pid} has a variable that is not UTF-8, which systemd refuses. {advice}")
    if users == {"0"}:
        paths = [os.path.join(directory, part) for word in command for part in re.split("[=:]", word)]
        if reason := describe_unsafe_command(command, directory) or describe_unsafe_files(
            filter(os.path.isfile, paths)
        ):
            raise HostError(format_refusal(f"process {pid} would be started again", reason))
    limits = read_text(f"/proc/{pid}/limits").replace("unlimited", "infinity")
    lines = [
        "# steadfast.ha has written this unit for a process that was started by hand.",
        "[Service]",
        f"User={users.pop()}",
        f"Group={groups.pop()}",
        f"SupplementaryGroups={_read_status(pid, 'Groups')}",
        f"Type={'forking' if process['forks'] else 'exec'}",
        f"ExecStart=:{' '.join(map(_quote_word, command))}",
        # systemd itself may not wait for a process that is not its child.
        "ExecStop=-/bin/sh -c 'kill $$MAINPID 2>/dev/null; while [ -e /proc/$$MAINPID/cwd ]; do sleep 0.1; done'",
        "TimeoutStopSec=300",
        "SuccessExitStatus=143",
        "TasksMax=infinity",
        f"WorkingDirectory=-{directory.replace('%', '%%')}",
        f"EnvironmentFile={environment_file}",
        f"UMask={_read_status(pid, 'Umask') or '0022'}",
        *(
            f"Limit{name}={soft}:{hard}"
            for name, label in _LIMITS.items()
            for soft, hard in re.findall(rf"Max {label} +(\w+) +(\w+)", limits)
        ),
    ]
    # Last, so that all of the above is known to be of the process that the reader has seen.
    current = read_process(pid)
    if current is None or current.is_setuid or _read_identity(pid) != process["identity"]:
        raise HostError(f"process {pid} has changed since it was read. Run again")
    return "\n".join(lines) + "\n"


def _format_attaching_unit(run: Run, process: ProcessUnit, pid_file: str) -> str:
    """Return a unit whose start only moves the process. It runs as root, so it has no text of that process."""
    parents = {int(name): _read_status(int(name), "PPid") for name in os.listdir("/proc") if name.isdecimal()}
    pids = " ".join(str(pid) for pid, parent in parents.items() if str(process["pid"]) in (str(pid), parent))
    group = systemd.read_unit(run, "system.slice", "ControlGroup").get("ControlGroup", "")
    # cgroup v2 has one hierarchy, and v1 has several.
    files = " ".join(f"/sys/fs/cgroup{root}{group}/{process['unit']}/cgroup.procs" for root in ("", "/*"))
    script = f"for file in {files}; do for pid in {pids}; do echo $pid >$file; done; done 2>/dev/null; true"
    return (
        f"[Service]\nType=forking\nPIDFile={pid_file}\nTasksMax=infinity\nKillMode=none\n"
        f"ExecStart=:/bin/sh -c {_quote_word(script)}\n"
    )


def _format_environment(pid: int) -> str:
    return "".join(
        '{}="{}"\n'.format(name, re.sub(r'["\\$`]', r"\\\g<0>", value))
        for name, value in read_environment(pid).items()
        if re.fullmatch(r"[A-Za-z_][A-Za-z0-9_]*", name) and name not in _SYSTEMD_VARIABLES
    )


def _quote_word(word: str) -> str:
    """Source: systemd.syntax(7). A ; would begin another command."""
    escaped = re.sub(r'[\x00-\x1f\x7f"\\;]', lambda match: f"\\x{ord(match[0]):02x}", word)
    return f'"{show_undecoded(escaped).replace("%", "%%")}"'


def _read_status(pid: int, name: str) -> str:
    return " ".join(read_text(f"/proc/{pid}/status").rpartition(f"\n{name}:")[2].partition("\n")[0].split())


def _read_identity(pid: int) -> str:
    start_time = read_text(f"/proc/{pid}/stat").rpartition(")")[2].split()[19:20]
    return " ".join([_read_status(pid, "Uid"), _read_status(pid, "Gid"), *start_time])
