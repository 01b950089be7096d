# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the locks of this run fresh, and releases them however the run ends.

No task can do that: one step may take hours, and no task runs after Ctrl-C. So for each lock, a child process of the
run keeps the connection of the task that took it. It holds the lock while a file in the run's temporary directory asks
for that, and while ansible-playbook lives. If it has lost the lock, it writes the reason into that file.
See docs/decisions.md.
"""

from __future__ import annotations

import contextlib
import fcntl
import getpass
import os
import signal
import time
from collections.abc import Callable, Collection
from pathlib import Path
from typing import NoReturn, Optional
from urllib.parse import quote, unquote

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ...module_utils.pipeline.operations.lock import DIRECTORY, LEASE_S, RENEWAL_S, Lock, describe_loss
from ...module_utils.pipeline.types import Variables
from .ansible_internals import get_command_option

#: Runs a shell command on the node, and returns its output. Raises AnsibleError.
Run = Callable[[str], str]
_POLL_S = 0.1
_RETRY_S = 2
_COMMAND_TIMEOUT_S = 30
_RELEASE_TIMEOUT_S = 15


def build_lock(action: ActionBase, system: str, task_vars: Variables) -> Lock:
    """Return the lock of a system, as this run takes it. Only for a task, whose parent is ansible-playbook."""
    try:
        user = os.environ.get("SUDO_USER") or getpass.getuser()
    except (KeyError, OSError):
        user = f"user {os.getuid()}"
    controller = os.uname().nodename
    playbooks = " ".join(map(os.path.basename, get_command_option("args") or ()))
    since = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime())
    return Lock(
        system,
        run=f"{controller}:{constants.DEFAULT_LOCAL_TMP}",
        holder=f"{user} on {controller} ({playbooks}, process {os.getppid()}) since {since}",
        directory=str(action._templar.template(task_vars.get("__cluster_lock_dir", DIRECTORY))),
    )


def is_kept(system: str, host: str) -> bool:
    """Return whether this run has the lock already."""
    return _get_request(system, host).exists()


def keep_lock(lock: Lock, host: str, run: Run) -> None:
    """Start the process for a lock that was just taken. Only for a task, whose parent is ansible-playbook."""
    request = _get_request(lock.system, host)
    playbook_pid = os.getppid()
    with request.open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        if os.fork():
            return
        try:
            _detach()
            if loss := _renew(lock, run, lambda: request.exists() and _is_alive(playbook_pid)):
                print(f"This run has lost the lock of {lock.system} on {host}. {loss}", file=file, flush=True)
            is_released = _release(lock, run)
            file.close()
            # A member that is down now must not come back with the lock.
            deadline = time.monotonic() + LEASE_S
            while not (is_released or loss) and time.monotonic() < deadline:
                time.sleep(_RETRY_S)
                is_released = (request.exists() and _is_alive(playbook_pid)) or _release(lock, run)
        finally:
            os._exit(0)


def find_lost_lock() -> str:
    """Return why this run must not begin another step, or ''."""
    for request in sorted(Path(constants.DEFAULT_LOCAL_TMP).glob("steadfast-lock@*")):
        with contextlib.suppress(FileNotFoundError):
            if loss := request.read_text().strip():
                return f"{loss} When the other run has ended, run this again."
    return ""


def release_locks(hosts: Optional[Collection[str]] = None) -> None:
    """Release the locks of this run on these hosts, or on all. Return when that is done, or takes too long."""
    with contextlib.ExitStack() as stack:
        files = []
        for request in Path(constants.DEFAULT_LOCAL_TMP).glob("steadfast-lock@*"):
            if hosts is None or unquote(request.name.rpartition("@")[2]) in hosts:
                with contextlib.suppress(FileNotFoundError):
                    files.append(stack.enter_context(request.open("r+")))
                    request.unlink()
        deadline = time.monotonic() + _RELEASE_TIMEOUT_S
        while files and time.monotonic() < deadline:
            try:
                fcntl.flock(files[-1], fcntl.LOCK_EX | fcntl.LOCK_NB)
                files.pop()
            except BlockingIOError:
                time.sleep(_POLL_S)


def _get_request(system: str, host: str) -> Path:
    return Path(constants.DEFAULT_LOCAL_TMP, f"steadfast-lock@{system}@{quote(host, safe='')}")


def _detach() -> None:
    """Outlive Ctrl-C, print nothing, and let no reader of the run's output wait."""
    os.setsid()
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.signal(signal.SIGALRM, _raise_timeout)
    Display().verbosity = -1
    null = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(null, descriptor)


def _renew(lock: Lock, run: Run, is_wanted: Callable[[], bool]) -> str:
    """Return '' when the lock is no longer wanted, or how it was lost."""
    # The wall clock also counts while the controller sleeps.
    renewed = time.time()
    while is_wanted():
        if abs(time.time() - renewed) < RENEWAL_S:
            time.sleep(_POLL_S)
            continue
        output = _try(run, lock.format_take())
        if output is None:
            time.sleep(_RETRY_S)
        elif loss := describe_loss(output, time.time() - renewed):
            return loss
        else:
            renewed = time.time()
    return ""


def _release(lock: Lock, run: Run) -> bool:
    return _try(run, lock.format_release()) is not None


def _try(run: Run, command: str) -> Optional[str]:
    signal.alarm(_COMMAND_TIMEOUT_S)
    try:
        return run(command)
    except (AnsibleError, OSError):
        return None
    finally:
        signal.alarm(0)


def _raise_timeout(*_arguments: object) -> NoReturn:
    # A client that still waits must not renew the lock later, when the node answers again.
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    os.killpg(0, signal.SIGTERM)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    raise TimeoutError


def _is_alive(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except OSError:
        return False
    return True
