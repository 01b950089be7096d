# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the steps of a fault. A step that fails raises FaultError."""

from __future__ import annotations

import errno
import json
import os
import signal
import subprocess
import time
from collections.abc import Mapping
from typing import Callable, Optional

from ...trust.commands import describe_unsafe_command
from ...trust.files import format_refusal
from . import procfs
from .model import FaultError, FaultStep
from .types import Process

CHUNK_BYTES = 64 * 1024 * 1024


def execute_step(step: FaultStep) -> Optional[int]:
    """Run one step. If it is a hook that prints the time of the fault, return that time in ns since 1970."""
    try:
        return _STEPS[step["do"]](step)
    except OSError as error:
        raise FaultError(f"{_describe_step(step)}: {error.strerror or error}") from error


def is_check_passing(step: FaultStep) -> bool:
    """Run a step that checks something, and return whether it succeeds."""
    try:
        execute_step(step)
    except FaultError:
        return False
    return True


def _describe_step(step: FaultStep) -> str:
    subject = step.get("argv") or step.get("path") or step.get("note") or ""
    return f"{step['do']} {' '.join(subject) if isinstance(subject, list) else subject}".strip()


def _capture_output(step: FaultStep, environment: Mapping[str, str]) -> str:
    """Run the command of a step, and return its output. Raises FaultError for a timeout or a bad exit code."""
    # The operator's recovery_command. Hooks run on the controller, which is trusted.
    if step["argv"] == ["sh"] and (reason := describe_unsafe_command(["sh", "-c", step.get("stdin", "")], os.curdir)):
        raise FaultError(format_refusal("the command would run", reason))
    try:
        result = subprocess.run(  # noqa: S603 - a step of the operator's fault
            step["argv"],
            input=step.get("stdin", ""),
            capture_output=True,
            text=True,
            timeout=step["seconds"],
            env={**os.environ, **environment, "LC_ALL": "C"},
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise FaultError(f"{_describe_step(step)}: timed out after {step['seconds']:g} s") from None
    accepted = step.get("ok", [0])
    if accepted and result.returncode not in accepted:
        output = (result.stderr or result.stdout).strip()
        # Any variable of a hook may be a secret.
        for value in sorted(filter(None, environment.values()), key=len, reverse=True):
            output = output.replace(value, "***")
        output = output[-500:]
        raise FaultError(f"{_describe_step(step)}: exit code {result.returncode}{': ' + output if output else ''}")
    return result.stdout


def _run_command(step: FaultStep) -> None:
    _capture_output(step, {})


def _run_hook(step: FaultStep) -> Optional[int]:
    """Run a hook of the operator. Return the ``t0`` that it prints, in ns since 1970, or None."""
    text = _capture_output(step, step["environment"]).strip()
    try:
        timestamp = json.loads(text).get("t0") if text.startswith("{") else None
    except (ValueError, AttributeError):
        return None
    if isinstance(timestamp, dict):
        timestamp = timestamp.get("wall_ns")
    if isinstance(timestamp, bool) or not isinstance(timestamp, (int, float)) or timestamp <= 0:
        return None
    # The size shows the unit: seconds since 1970 are below 1e11, and nanoseconds are above 1e17.
    if timestamp > 1e17:
        return int(timestamp)
    seconds = int(timestamp)
    # Convert the fraction separately: a float has too few digits for nanoseconds since 1970.
    return seconds * 10**9 + round((timestamp - seconds) * 10**9)


def _send_signal(step: FaultStep) -> None:
    number = signal.Signals[step["name"]]
    for process in step["processes"]:
        if procfs.read_state(process["pid"], process["started"]) != "-":
            try:
                os.kill(process["pid"], number)
                continue
            except ProcessLookupError:
                pass
        if not step["may_be_gone"]:
            raise FaultError(f"process {process['pid']} ended before {step['name']} could be sent to it")


def _check_process_states(step: FaultStep) -> None:
    for process in step["processes"]:
        state = procfs.read_state(process["pid"], process["started"])
        # A process that has ended is ignored.
        if state != "-" and state not in step["states"]:
            raise FaultError(f"process {process['pid']} is in state {state}, expected one of {step['states']}")


def _write_file(step: FaultStep) -> None:
    path = step["path"]
    in_kernel = path.startswith(("/proc/", "/sys/"))
    try:
        if in_kernel:
            descriptor = os.open(path, os.O_WRONLY | os.O_CLOEXEC)
        else:
            os.makedirs(os.path.dirname(path), mode=0o755, exist_ok=True)
            descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC | os.O_NOFOLLOW, 0o644)
    except OSError as error:
        if step["may_be_gone"] and error.errno in (errno.ENOENT, errno.ENODEV):
            return
        raise
    try:
        os.write(descriptor, step["text"].encode())
    except OSError as error:
        if not (step["may_be_gone"] and error.errno == errno.ENODEV):
            raise
    finally:
        os.close(descriptor)


def _check_file_content(step: FaultStep) -> None:
    with open(step["path"], encoding="utf-8") as stream:
        text = stream.read().strip()
    if text != step["text"]:
        raise FaultError(f"{step['path']} contains {text!r}, expected {step['text']!r}")


def _remove_file(step: FaultStep) -> None:
    try:
        os.unlink(step["path"])
    except FileNotFoundError:
        pass


def _fill_disk(step: FaultStep) -> None:
    """Create a file of at most ``size`` bytes, and leave ``reserve`` bytes free."""
    directory, name = os.path.split(step["path"])
    parent = os.open(directory, os.O_PATH | os.O_DIRECTORY)
    try:
        if os.readlink(f"/proc/self/fd/{parent}") != directory:
            raise FaultError(f"{directory} has become a link, so it is not filled. Look who has changed it")
        descriptor = os.open(name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=parent)
    finally:
        os.close(parent)
    try:
        allocated = 0
        while allocated < step["size"]:
            filesystem = os.fstatvfs(descriptor)
            free = (filesystem.f_bfree if os.geteuid() == 0 else filesystem.f_bavail) * filesystem.f_frsize
            # Other programs write too, so check the reserve before each chunk.
            chunk = min(CHUNK_BYTES, step["size"] - allocated, free - step["reserve"])
            if chunk <= 0:
                return
            try:
                os.posix_fallocate(descriptor, allocated, chunk)
            except OSError as error:
                if error.errno == errno.ENOSPC:
                    return
                raise
            allocated += chunk
    finally:
        os.close(descriptor)


def _shift_clock(step: FaultStep) -> None:
    time.clock_settime_ns(time.CLOCK_REALTIME, time.time_ns() + step["milliseconds"] * 10**6)


def _restore_clock(step: FaultStep) -> None:
    elapsed_ns = time.clock_gettime_ns(time.CLOCK_BOOTTIME) - step["boot_ns"]
    time.clock_settime_ns(time.CLOCK_REALTIME, step["wall_ns"] + elapsed_ns)


def _spawn_process(step: FaultStep) -> None:
    child = subprocess.Popen(  # noqa: S603 - a step of the operator's fault
        step["argv"],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        cwd="/",
        start_new_session=True,
    )
    process = procfs.read_process(child.pid)
    # The child is detached on purpose. This keeps Popen from warning that it still runs.
    child.returncode = 0
    if process is None:
        raise FaultError(f"{_describe_step(step)}: the process ended right after its start")
    with open(step["note"], "w", encoding="utf-8") as stream:
        json.dump(process, stream)


def _read_pid_file(step: FaultStep) -> Optional[Process]:
    """Return the process in the pid file of a step, or None if it does not run."""
    try:
        with open(step["note"], encoding="utf-8") as stream:
            process: Process = json.load(stream)
    except (FileNotFoundError, ValueError):
        return None
    return process if procfs.read_state(process["pid"], process["started"]) != "-" else None


def _kill_process_group(step: FaultStep) -> None:
    process = _read_pid_file(step)
    if process:
        try:
            os.killpg(process["pid"], signal.SIGKILL)
        except ProcessLookupError:
            pass
    _remove_file({"path": step["note"]})


def _check_process_alive(step: FaultStep) -> None:
    if _read_pid_file(step) is None:
        raise FaultError(f"the process in the pid file {step['note']} does not run")


_STEPS: Mapping[str, Callable[[FaultStep], Optional[int]]] = {
    "run": _run_command,
    "hook": _run_hook,
    "signal": _send_signal,
    "in_state": _check_process_states,
    "write": _write_file,
    "reads": _check_file_content,
    "remove": _remove_file,
    "fill": _fill_disk,
    "shift_clock": _shift_clock,
    "restore_clock": _restore_clock,
    "spawn": _spawn_process,
    "end": _kill_process_group,
    "alive": _check_process_alive,
}
