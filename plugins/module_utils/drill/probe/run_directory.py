# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts, stops and removes a detached run of probes on a client host.

Each run has a directory that only its user can read. The agent inherits a lock (flock(2)), and holds it until it
ends. Unlike a pid file, that lock cannot be stale.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import signal
import stat
import subprocess
import sys
import time
from collections.abc import Mapping
from typing import Optional

from ...trust.files import describe_unsafe_files
from .agent import SAMPLES, SPEC, STATE, RunState, read_back_writes, remove_directory
from .payload import build_payload
from .spec import RunOptions, RunSpec, parse_run

PROGRAM = "probe.pyz"
LOCK = "lock"
LOG = "log"
#: A probe of Elasticsearch first waits for the replicas of its index.
START_SECONDS = 45.0
POLL_SECONDS = 0.02


class RunError(RuntimeError):
    """A run cannot be started, stopped or read; the message says why and what helps."""


class RunDirectory:
    """One run, named by its id, below a base directory."""

    def __init__(self, base: str, run_id: str) -> None:
        """Raises RunError if another user has made ``base``: its files name a process to kill, and commands."""
        self.base = base
        self.path = os.path.join(base, run_id)
        self.run_id = run_id
        self._create_base_directory()

    def read_state(self) -> RunState:
        """Return the state of the run."""
        if not os.path.isdir(self.path):
            return {"state": "absent"}
        # The lock first: an agent that ends in between has written its last state by then.
        is_alive = self.is_alive()
        stored = self._read_state_file()
        if is_alive:
            return stored if stored.get("state") == "running" else {**stored, "state": "starting"}
        if stored.get("state") in ("ended", "failed"):
            return stored
        return {**stored, "state": "killed", "error": self._read_log_tail()}

    def read_spec(self) -> Optional[RunOptions]:
        """Return the specification the run was started with, or None."""
        try:
            with open(os.path.join(self.path, SPEC), encoding="utf-8") as stream:
                options: RunOptions = json.load(stream)
                return options
        except OSError:
            return None

    def is_start_needed(self, spec: RunSpec) -> bool:
        """Return True for a new run, and False if the same run is active. Raises RunError if the id is taken."""
        state = self.read_state()["state"]
        if state == "absent":
            return True
        if state not in ("starting", "running"):
            raise RunError(f"run {self.run_id} already exists ({state}), and its samples are kept. Choose another id")
        if self.read_spec() != json.loads(json.dumps(spec.as_dict())):
            raise RunError(f"run {self.run_id} is running with other probes: stop it or choose another id")
        return False

    def start(self, spec: RunSpec, files: Optional[Mapping[str, str]] = None) -> bool:
        """Start the agent detached, and wait until it probes. Return False if it was already running.

        ``files``: name -> text of the passwords and certificates that the probes need. Raises RunError with the
        error of the agent.
        """
        if not self.is_start_needed(spec):
            return False
        self._create_base_directory()
        os.mkdir(self.path, 0o700)
        for name, text in (files or {}).items():
            with open(os.path.join(self.path, os.path.basename(name)), "w", encoding="utf-8") as stream:
                stream.write(text)
        with open(os.path.join(self.path, SPEC), "w", encoding="utf-8") as stream:
            json.dump(spec.as_dict(), stream)
        with open(os.path.join(self.path, PROGRAM), "wb") as program:
            program.write(build_payload())
        lock = os.open(os.path.join(self.path, LOCK), os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self._spawn_agent(lock)
        finally:
            os.close(lock)
        self._await_start()
        return True

    def stop(self, seconds: float = 20.0) -> bool:
        """Stop the agent with SIGTERM, and after ``seconds`` with SIGKILL. Return False if it was not running."""
        state = self.read_state()
        if state["state"] not in ("starting", "running"):
            return False
        deadline = time.monotonic() + seconds
        stop_signal = signal.SIGTERM
        while self.is_alive():
            pid = self._read_state_file().get("pid")
            if pid:
                try:
                    os.kill(int(pid), stop_signal)
                except ProcessLookupError:
                    break
            if time.monotonic() > deadline:
                if stop_signal == signal.SIGKILL:
                    raise RunError(f"the probes of run {self.run_id} still run after SIGKILL")
                stop_signal = signal.SIGKILL
                deadline = time.monotonic() + 5
            time.sleep(POLL_SECONDS)
        return True

    def read_back(self, timeout_s: float = 60) -> None:
        """Read the writes of an ended run back, and add the result to its samples. Raises RunError while it runs."""
        spec = self.read_spec()
        if spec is None or self.is_alive():
            raise RunError(f"run {self.run_id} has not ended, so its writes cannot be read back")
        read_back_writes(parse_run(spec), self.get_samples_path(), timeout_s)

    def get_samples_path(self) -> str:
        """Return the path of the samples file."""
        return os.path.join(self.path, SAMPLES)

    def remove(self) -> bool:
        """Stop the run, and delete its directory. Return False if there was none."""
        self.stop()
        if not os.path.isdir(self.path):
            with contextlib.suppress(OSError):
                os.rmdir(self.base)
            return False
        remove_directory(self.path)
        return True

    def _create_base_directory(self) -> None:
        os.makedirs(self.base, mode=0o700, exist_ok=True)
        status = os.lstat(self.base)
        # Another user may have created this path in /var/tmp first, and could then replace the program.
        if not stat.S_ISDIR(status.st_mode) or status.st_uid != os.geteuid() or status.st_mode & 0o022:
            raise RunError(f"{self.base} must be a directory that only its owner, uid {os.geteuid()}, can write to")
        if reason := describe_unsafe_files([self.base]):
            raise RunError(f"root runs a program in {self.base}, and {reason}. Choose another directory")

    def _spawn_agent(self, lock: int) -> None:
        with open(os.path.join(self.path, LOG), "wb") as log:
            child = subprocess.Popen(  # noqa: S603 - no shell; our own arguments
                [sys.executable, "-I", os.path.join(self.path, PROGRAM), self.path],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                cwd="/",
                start_new_session=True,
                pass_fds=(lock,),
            )
        # The child is detached on purpose. This keeps Popen from warning that it still runs.
        child.returncode = 0

    def _await_start(self) -> None:
        deadline = time.monotonic() + START_SECONDS
        while time.monotonic() < deadline:
            state = self.read_state()
            if state["state"] in ("running", "ended"):
                return
            if state["state"] != "starting":
                raise RunError(f"the probes do not start: {state.get('error') or state['state']}")
            time.sleep(POLL_SECONDS)
        raise RunError(f"the probes have not started within {START_SECONDS:g} s: see {self.path}/{LOG}")

    def is_alive(self) -> bool:
        """Return whether the probes run, or are about to."""
        try:
            lock = os.open(os.path.join(self.path, LOCK), os.O_RDWR | os.O_CLOEXEC)
        except OSError:
            return False
        try:
            fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
        finally:
            os.close(lock)
        return False

    def _read_state_file(self) -> RunState:
        try:
            with open(os.path.join(self.path, STATE), encoding="utf-8") as stream:
                state: RunState = json.load(stream)
                return state
        except (OSError, ValueError):
            return {}

    def _read_log_tail(self) -> str:
        try:
            with open(os.path.join(self.path, LOG), encoding="utf-8", errors="replace") as stream:
                return stream.read()[-2000:].strip()
        except OSError:
            return ""
