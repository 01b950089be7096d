# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the worker process and exchanges requests and replies with it, without blocking.

See ``worker.py`` for what the worker does and why it exists.
"""

from __future__ import annotations

import gc
import os
import signal
import socket
import sys
import time
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Callable

from .logwriter import serve_logs
from .root_guard import RootGuard
from .worker import Outcome, Task, Worker, encode_frame, extract_frames

if TYPE_CHECKING:
    from ...protocol.persistent_state import PersistentState
    from ..loop import Loop
    from ..state import SavedServices
    from .connections import Request

_LOG_BUFFER = 1 << 20
_SIGNALS = (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2)


@dataclass
class _Pending:
    task: Task | None  # None: a call in a thread
    done: Callable[[Any], None]
    pid: int = 0  # of a client, which would outlive a worker that dies


class WorkerClient:
    """Manages one worker process.

    If it dies, a new one is started. Its open tasks are reported as failed, and its respawn clients are terminated.
    """

    def __init__(self, load: Callable[..., Any], runtime_directory: str) -> None:
        """Fork the worker. Call this before sockets are opened and before real-time scheduling."""
        self._load = load
        self._guard = RootGuard(runtime_directory)
        self._loop: Loop | None = None
        self._number = 0
        self._pending: dict[int, _Pending] = {}
        self._buffer = bytearray()
        self._send_buffer = bytearray()
        self.pid = 0
        self.restarts = 0
        #: called after the worker was replaced, before its open tasks are reported
        self.on_death: Callable[[], None] = lambda: None
        self.log_socket: socket.socket
        self._channel: socket.socket
        self._fork()

    def attach(self, loop: Loop) -> None:
        """Register with the loop that will receive the worker's replies."""
        self._loop = loop
        loop.add_reader(self._channel, self._on_channel_ready)

    def run(self, task: Task, done: Callable[[Outcome], None]) -> int:
        """Start a task; ``done(outcome)`` follows from the loop. Returns its number."""
        return self._send_request("run", task, _Pending(task, done))

    def kill(self, number: int, signal_number: int = signal.SIGTERM) -> None:
        """Signal a running task's whole process group; its outcome still follows."""
        self._write(encode_frame(("kill", number, signal_number)))

    def load(self, arguments: tuple[Any, ...], done: Callable[[Any], None]) -> None:
        """Load a configuration in the worker; ``done`` gets the result, or the exception that the loader raised."""
        self._send_request("load", arguments, _Pending(None, done))

    def connect(self, request: Request, done: Callable[[str | Exception], None]) -> None:
        """Send the request of a health check. ``done`` gets its error or '', or an exception if it was not sent."""
        self._send_request("connect", (request,), _Pending(None, done))

    def save_memory(self, directory: str, memory: PersistentState) -> None:
        """Let the worker save the state for the next daemon."""
        self._write(encode_frame(("save-memory", 0, (directory, memory))))

    def save_services(self, directory: str, services: SavedServices) -> None:
        """Save which services the daemon has started, before any task that is asked for later runs."""
        self._write(encode_frame(("save-services", 0, (directory, services))))

    def close(self, timeout_s: float = 1.0) -> None:
        """Stop the worker after it has written the last log lines. Kill it if that takes longer than ``timeout_s``."""
        if self._loop is not None:
            self._loop.remove(self._channel)
        self.log_socket.close()
        self._channel.close()
        deadline = time.monotonic() + timeout_s
        while time.monotonic() < deadline:
            try:
                if os.waitpid(self.pid, os.WNOHANG)[0] == self.pid:
                    return
            except ChildProcessError:
                return
            time.sleep(0.005)
        os.kill(self.pid, signal.SIGKILL)

    def _fork(self) -> None:
        daemon_end, worker_end = socket.socketpair(socket.AF_UNIX, socket.SOCK_STREAM)
        log_daemon_end, log_worker_end = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        log_daemon_end.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, _LOG_BUFFER)
        sys.stdout.flush()
        sys.stderr.flush()
        old_mask = signal.pthread_sigmask(signal.SIG_BLOCK, _SIGNALS)  # until the worker has handlers of its own
        pid = os.fork()
        if pid == 0:
            self._run_worker(worker_end, log_worker_end)
        signal.pthread_sigmask(signal.SIG_SETMASK, old_mask)
        worker_end.close()
        log_worker_end.close()
        daemon_end.setblocking(False)
        log_daemon_end.setblocking(False)
        self.pid = pid
        self._channel = daemon_end
        self.log_socket = log_daemon_end

    def _run_worker(self, channel: socket.socket, log_channel: socket.socket) -> None:
        code = 1
        try:
            # The worker exits only when the channel closes. SIG_IGN is not used, because programs would inherit it.
            for number in _SIGNALS:
                signal.signal(number, lambda _number, _frame: None)
            signal.pthread_sigmask(signal.SIG_UNBLOCK, _SIGNALS)  # programs inherit this, too
            keep = {0, 1, 2, channel.fileno(), log_channel.fileno()}
            for name in os.listdir("/proc/self/fd"):
                if int(name) not in keep:
                    try:
                        os.close(int(name))
                    except OSError:
                        pass  # the descriptor of this very listing
            gc.freeze()  # a collection would copy the pages that are shared with the daemon
            gc.enable()
            logs = serve_logs(log_channel)
            Worker(channel, self._load, self._guard).run()
            logs.join(timeout=1.0)
            code = 0
        finally:
            os._exit(code)

    def _send_request(self, kind: str, argument: Any, pending: _Pending) -> int:
        self._number += 1
        self._pending[self._number] = pending
        self._write(encode_frame((kind, self._number, argument)))
        return self._number

    def _write(self, data: bytes) -> None:
        self._send_buffer += data
        self._flush()

    def _flush(self) -> None:
        try:
            while self._send_buffer:
                del self._send_buffer[: self._channel.send(self._send_buffer)]
        except BlockingIOError:
            pass
        except OSError:
            self._send_buffer.clear()  # the worker is gone; _on_channel_ready sees the end of its channel
        if self._loop is not None:
            self._loop.watch(self._channel, self._on_channel_ready, read=True, write=bool(self._send_buffer))

    def _on_channel_ready(self) -> None:
        if self._send_buffer:
            self._flush()
        try:
            data = self._channel.recv(1 << 18)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        if not data:
            self._restart_worker()
            return
        self._buffer += data
        for kind, number, value in extract_frames(self._buffer):
            if kind == "started":
                self._pending[number].pid = value
                continue
            pending = self._pending.pop(number, None)
            if pending is not None:
                pending.done(value)

    def _restart_worker(self) -> None:
        if self._loop is not None:
            self._loop.remove(self._channel)
        self._channel.close()
        self.log_socket.close()
        try:
            os.waitpid(self.pid, os.WNOHANG)
        except ChildProcessError:
            pass
        self.restarts += 1
        self._buffer.clear()
        self._send_buffer.clear()
        lost = list(self._pending.values())
        self._pending = {}
        for pending in lost:  # scripts end by themselves; a client would run beside its successor
            if pending.pid:
                _terminate_process_group(pending.pid)
        self._fork()
        if self._loop is not None:
            self._loop.add_reader(self._channel, self._on_channel_ready)
        self.on_death()
        for pending in lost:
            message = "the worker process died"
            pending.done(Outcome(None, error=message) if pending.task else RuntimeError(message))


def _terminate_process_group(pid: int) -> None:
    try:
        os.killpg(pid, signal.SIGTERM)
    except (ProcessLookupError, PermissionError):
        pass  # ended with its worker
