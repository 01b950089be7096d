# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The worker: a small process that does everything that may block.

It is forked at the start, before sockets are opened and before real-time scheduling. So a hung script, a dead disk,
a slow resolver or a full log pipe never delays the heartbeat loop. It runs resource scripts and clients, each in its
own session. It loads configurations and writes logs in threads, so that neither delays the scripts of a takeover. It
exits when the daemon closes the channel.
"""

from __future__ import annotations

import ctypes
import os
import pickle
import queue
import selectors
import signal
import struct
import subprocess
import threading
import time
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Callable, Protocol, TypedDict

from ....programs.accounts import look_up_user
from ..state import save_memory, save_services
from .connections import Requests
from .root_guard import NOT_RUN, START_LIMIT_S, STARTED, RootGuard

if TYPE_CHECKING:
    import socket
    from collections.abc import Container

OUTPUT_LIMIT = 16384
_HEADER = struct.Struct("=I")
_MFD_CLOEXEC = 1


@dataclass(frozen=True)
class Task:
    """A program to run. ``argv`` is executed without a shell. ``timeout_s`` 0: run for ever (a client)."""

    argv: tuple[str, ...]
    env: tuple[tuple[str, str], ...] = ()
    timeout_s: float = 60.0
    user: str | None = None
    #: run in addition when the time is up, e.g. to kill a transient unit that is not our child
    on_timeout: tuple[str, ...] = ()
    #: what the program reads on its standard input
    stdin: bytes = b""


@dataclass(frozen=True)
class Outcome:
    """How a task ended. ``code`` None: it could not be started or was killed by us; ``output``: its first 16 KiB."""

    code: int | None
    output: str = ""
    timed_out: bool = False
    error: str = ""

    @property
    def ok(self) -> bool:
        """Whether the exit code is 0."""
        return self.code == 0

    def describe(self) -> str:
        """Return how the task ended, as text for a log line."""
        if self.error:
            return self.error
        if self.timed_out:
            return "did not end in time and was killed"
        tail = self.output.strip().splitlines()[-1:] or [""]
        text = "".join(character if character.isprintable() else " " for character in tail[0][:200])
        return f"exit code {self.code}" + (f": {text}" if text else "")


class ScriptFailure(TypedDict):
    """A call of a user's script that has failed, for the status."""

    script: str
    user: str
    detail: str
    unix_ms: int


class ScriptFailures:
    """The scripts whose last call for some event has failed. A success for another event proves nothing."""

    def __init__(self) -> None:
        self.entries: dict[tuple[str, str], ScriptFailure] = {}

    def record(self, script: str, event: str, outcome: Outcome, user: str = "root") -> None:
        """Record how a call has ended."""
        self.entries.pop((script, event), None)
        if not outcome.ok:
            detail = f"{outcome.describe()} ({event})"
            self.entries[script, event] = {
                "script": script,
                "user": user,
                "detail": detail,
                "unix_ms": int(time.time() * 1000),
            }

    def list_latest(self) -> list[ScriptFailure]:
        """Return the last failure of each script."""
        return list({failure["script"]: failure for failure in self.entries.values()}.values())

    def keep(self, scripts: Container[str]) -> None:
        """Forget all other scripts."""
        self.entries = {key: failure for key, failure in self.entries.items() if failure["script"] in scripts}


class Runner(Protocol):
    """Runs programs without blocking the loop."""

    def run(self, task: Task, done: Callable[[Outcome], None]) -> int:
        """Start a task and return its number; ``done`` is called when it has ended."""


def encode_frame(payload: Any) -> bytes:
    """Encode one object for the stream between daemon and worker."""
    data = pickle.dumps(payload)
    return _HEADER.pack(len(data)) + data


def extract_frames(buffer: bytearray) -> list[Any]:
    """Remove all complete frames from the buffer and return their objects."""
    objects = []
    while len(buffer) >= _HEADER.size:
        (length,) = _HEADER.unpack_from(buffer)
        if len(buffer) < _HEADER.size + length:
            break
        objects.append(pickle.loads(bytes(buffer[_HEADER.size : _HEADER.size + length])))  # noqa: S301 - from our own process
        del buffer[: _HEADER.size + length]
    return objects


@dataclass
class _Job:
    number: int
    process: subprocess.Popen[bytes]
    task: Task
    deadline: float | None
    #: whether its command still waits for the guard
    is_starting: bool
    output: bytearray = field(default_factory=bytearray)
    timed_out: bool = False


class Worker:
    """The worker process's main loop."""

    def __init__(self, channel: socket.socket, load: Callable[..., Any], guard: RootGuard) -> None:
        """Create the worker. ``load(*arguments)`` reads a configuration; its result is sent to the daemon."""
        self._channel = channel
        self._load = load
        self._requests = Requests()
        self._guard = guard
        self._selector = selectors.SelectSelector()
        self._running: dict[int, _Job] = {}
        self._loaded: queue.SimpleQueue[tuple[int, Any]] = queue.SimpleQueue()
        self._buffer = bytearray()
        self._is_open = True
        self._wake_read, self._wake_write = os.pipe()
        os.set_blocking(self._wake_write, False)
        os.set_blocking(self._wake_read, False)

    def run(self) -> None:
        """Serve until the daemon is gone. Scripts that still run are left to end by themselves."""
        signal.set_wakeup_fd(self._wake_write)
        signal.signal(signal.SIGCHLD, lambda _number, _frame: None)
        self._selector.register(self._channel, selectors.EVENT_READ, self._read_channel)
        self._selector.register(self._wake_read, selectors.EVENT_READ, lambda: _drain_pipe(self._wake_read))
        while self._is_open:
            for key, _events in self._selector.select(self._compute_timeout()):
                key.data()
            self._reap_tasks()
            while not self._loaded.empty():
                self._send_reply("loaded", *self._loaded.get())

    def _compute_timeout(self) -> float | None:
        deadlines = [job.deadline for job in self._running.values() if job.deadline is not None]
        return max(0.0, min(deadlines) - time.monotonic()) if deadlines else None

    def _read_channel(self) -> None:
        data = self._channel.recv(65536)
        if not data:
            self._is_open = False
            return
        self._buffer += data
        for request in extract_frames(self._buffer):
            kind, number, arguments = request
            if kind == "run":
                self._start_task(number, arguments)
            elif kind == "kill":
                self._signal_task(number, arguments)
            elif kind == "save-memory":
                save_memory(*arguments)
            elif kind == "save-services":
                save_services(*arguments)
            elif kind in ("load", "connect"):
                call = (number, self._load if kind == "load" else self._requests.send, arguments)
                threading.Thread(target=self._call_in_thread, args=call, name=kind, daemon=True).start()

    def _call_in_thread(self, number: int, function: Callable[..., Any], arguments: tuple[Any, ...]) -> None:
        self._loaded.put((number, _call_or_return_error(function, arguments)))
        try:
            os.write(self._wake_write, b"\0")
        except BlockingIOError:
            pass  # it is awake already

    def _send_reply(self, kind: str, number: int, value: Any) -> None:
        try:
            self._channel.sendall(encode_frame((kind, number, value)))
        except OSError:
            self._is_open = False

    def _start_task(self, number: int, task: Task) -> None:
        stdin = subprocess.DEVNULL
        try:
            if task.stdin:
                stdin = _create_memory_file(task.stdin)
            uid, gid, groups = look_up_user(task.user) if task.user else (None, None, None)
            argv = self._guard.wrap(task.argv, keeps_output=bool(task.timeout_s))
            process = subprocess.Popen(  # noqa: S603 - the guard asks whether root may run it
                argv,
                stdin=stdin,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                env=dict(task.env),
                cwd="/",
                start_new_session=True,
                user=uid,
                group=gid,
                extra_groups=groups,
            )
        except (OSError, ValueError, KeyError, subprocess.SubprocessError) as error:
            self._send_reply("done", number, Outcome(None, error=f"{NOT_RUN} {task.argv[0]}: {error}"))
            return
        finally:
            if stdin != subprocess.DEVNULL:
                os.close(stdin)
        is_starting = argv != task.argv
        limit_s = max(task.timeout_s, START_LIMIT_S) if is_starting else task.timeout_s
        deadline = time.monotonic() + limit_s if task.timeout_s else None
        job = self._running[process.pid] = _Job(number, process, task, deadline, is_starting)
        if deadline is None:
            self._send_reply("started", number, process.pid)
        if process.stdout is not None:
            descriptor = process.stdout.fileno()
            os.set_blocking(descriptor, False)
            self._selector.register(descriptor, selectors.EVENT_READ, lambda: self._collect_output(job, descriptor))

    def _collect_output(self, job: _Job, descriptor: int) -> None:
        try:
            data = os.read(descriptor, 65536)
        except BlockingIOError:
            return
        job.output += data
        if job.is_starting and STARTED.encode() in job.output:
            job.is_starting = False
            job.output = job.output.replace(STARTED.encode(), b"", 1)
            if job.deadline is not None:
                job.deadline = time.monotonic() + job.task.timeout_s
        del job.output[OUTPUT_LIMIT:]
        if not data:  # a daemon that the script left behind may keep it open much longer than the script lives
            self._selector.unregister(descriptor)
            if job.process.stdout is not None:
                job.process.stdout.close()

    def _signal_task(self, number: int, signal_number: int) -> None:
        for job in self._running.values():
            if job.number == number:
                _kill_group(job.process.pid, signal_number)

    def _reap_tasks(self) -> None:
        """Kill the tasks that have timed out, and report those that have exited."""
        now = time.monotonic()
        for pid, job in list(self._running.items()):
            if job.deadline is not None and now >= job.deadline and not job.timed_out:
                job.timed_out = True
                job.deadline = None
                _kill_group(pid, signal.SIGKILL)
                if job.task.on_timeout:
                    _run_timeout_command(job.task)
            if job.process.poll() is None:
                continue
            if job.process.stdout is not None and not job.process.stdout.closed:
                self._collect_output(job, job.process.stdout.fileno())
            del self._running[pid]
            self._send_reply("done", job.number, _build_outcome(job))


def _build_outcome(job: _Job) -> Outcome:
    text = job.output.decode("utf-8", "replace")
    if job.timed_out:
        return Outcome(None, text, timed_out=True, error="did not start in time" if job.is_starting else "")
    if job.process.returncode == 126 and text.startswith(NOT_RUN):
        return Outcome(None, error=text.splitlines()[0])
    return Outcome(job.process.returncode, text)


def _call_or_return_error(load: Callable[..., Any], arguments: tuple[Any, ...]) -> Any:
    try:
        return load(*arguments)
    except Exception as error:  # no file content may crash the daemon
        return error


def _create_memory_file(content: bytes) -> int:
    """Return the descriptor of a memory file with this content. Unlike a pipe, it never blocks the writer."""
    # A Python that was built for an old C library lacks os.memfd_create.
    descriptor: int = ctypes.CDLL(None, use_errno=True).memfd_create(b"stdin", _MFD_CLOEXEC)
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    os.write(descriptor, content)
    os.lseek(descriptor, 0, os.SEEK_SET)
    return descriptor


def _kill_group(pid: int, signal_number: int) -> None:
    try:
        os.killpg(pid, signal_number)
    except (ProcessLookupError, PermissionError):
        pass  # ended in this very moment


def _run_timeout_command(task: Task) -> None:
    try:
        subprocess.Popen(  # noqa: S603 - root's configuration names it
            task.on_timeout,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            env=dict(task.env),
            start_new_session=True,
        )
    except OSError:
        pass  # nothing more can be done about a unit that hangs


def _drain_pipe(descriptor: int) -> None:
    try:
        os.read(descriptor, 4096)
    except BlockingIOError:
        pass
