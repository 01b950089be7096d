# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs on a client host: start one detached, ask for its state, stop it, take its samples.

A run is a directory, owned by and open to one user only. Whether its agent is alive is told by
a lock the agent holds (flock(2)), handed over at birth: no pid file can lie about that.
"""

from __future__ import annotations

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

from .agent import SAMPLES, SPEC, STATE, RunState, remove_directory
from .payload import build_payload
from .readback import read_back
from .spec import RunOptions, RunSpec, parse_run

__all__ = ["RunDirectory", "RunError", "default_base"]

PROGRAM = "probe.pyz"
LOCK = "lock"
LOG = "log"
START_SECONDS = 15.0
POLL_SECONDS = 0.02


class RunError(RuntimeError):
    """A run cannot be started, stopped or read; the message says why and what helps."""


def default_base() -> str:
    """Where runs live unless told otherwise: survives a reboot, one directory per user."""
    return f"/var/tmp/steadfast-drill-{os.geteuid()}"


class RunDirectory:
    """One run, named by its id, below a base directory."""

    def __init__(self, base: str, run_id: str) -> None:
        self.base = base
        self.path = os.path.join(base, run_id)
        self.run_id = run_id

    def read_state(self) -> RunState:
        """Return the state of the run."""
        if not os.path.isdir(self.path):
            return {"state": "absent"}
        # The lock first: an agent that ends in between has written its last state by then.
        alive = self.is_alive()
        noted = self._noted()
        if alive:
            return noted if noted.get("state") == "running" else {**noted, "state": "starting"}
        if noted.get("state") in ("ended", "failed"):
            return noted
        return {**noted, "state": "killed", "error": self._log()}

    def spec(self) -> Optional[RunOptions]:
        """The specification the run was started with, or None."""
        try:
            with open(os.path.join(self.path, SPEC), encoding="utf-8") as stream:
                options: RunOptions = json.load(stream)
                return options
        except OSError:
            return None

    def would_start(self, spec: RunSpec) -> bool:
        """Whether ``start`` has anything to do; raises RunError when it must refuse."""
        state = self.read_state()["state"]
        if state == "absent":
            return True
        if state not in ("starting", "running"):
            raise RunError(
                f"run {self.run_id} has been there already ({state}): its samples are kept, choose another id"
            )
        if self.spec() != json.loads(json.dumps(spec.as_dict())):
            raise RunError(f"run {self.run_id} is running with other probes: stop it or choose another id")
        return False

    def start(self, spec: RunSpec, files: Optional[Mapping[str, str]] = None) -> bool:
        """Start the agent in a session of its own; returns once it probes. False: it did already.

        ``files``: name -> text of the passwords and certificates that the probes need.
        Raises RunError when the run cannot start, with the agent's own words.
        """
        if not self.would_start(spec):
            return False
        self._make_base()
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
            self._spawn(lock)
        finally:
            os.close(lock)
        self._await_start()
        return True

    def stop(self, seconds: float = 20.0) -> bool:
        """End the run in order, by force after ``seconds``; False: it had ended already."""
        state = self.read_state()
        if state["state"] not in ("starting", "running"):
            return False
        end = time.monotonic() + seconds
        number = signal.SIGTERM
        while self.is_alive():
            pid = self._noted().get("pid")
            if pid:
                try:
                    os.kill(int(pid), number)
                except ProcessLookupError:
                    break
            if time.monotonic() > end:
                if number == signal.SIGKILL:
                    raise RunError(f"run {self.run_id} does not end, not even killed")
                number, end = signal.SIGKILL, time.monotonic() + 5
            time.sleep(POLL_SECONDS)
        return True

    def read_back(self, patience_s: float = 60) -> None:
        """Read the writes of an ended run back, and add the result to its samples. Raises RunError while it runs."""
        spec = self.spec()
        if spec is None or self.is_alive():
            raise RunError(f"run {self.run_id} has not ended, so its writes cannot be read back")
        read_back(parse_run(spec), self.samples_path(), patience_s)

    def samples_path(self) -> str:
        """The samples file, growing while the run is on."""
        return os.path.join(self.path, SAMPLES)

    def remove(self) -> bool:
        """Stop the run and delete everything of it; False: there was nothing."""
        self.stop()
        if not os.path.isdir(self.path):
            return False
        remove_directory(self.path)
        return True

    def _make_base(self) -> None:
        os.makedirs(self.base, mode=0o700, exist_ok=True)
        status = os.lstat(self.base)
        # In a directory open to all, somebody else may have been first: their link or
        # directory would let them swap the program that is started here.
        if not stat.S_ISDIR(status.st_mode) or status.st_uid != os.geteuid() or status.st_mode & 0o022:
            raise RunError(f"{self.base} must be a directory that only its owner, uid {os.geteuid()}, can write to")

    def _spawn(self, lock: int) -> None:
        with open(os.path.join(self.path, LOG), "wb") as log:
            child = subprocess.Popen(
                [sys.executable, "-I", os.path.join(self.path, PROGRAM), self.path],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                cwd="/",
                start_new_session=True,
                pass_fds=(lock,),
            )
        # The child outlives this program on purpose: tell Popen that nobody will wait for it.
        child.returncode = 0

    def _await_start(self) -> None:
        end = time.monotonic() + START_SECONDS
        while time.monotonic() < end:
            state = self.read_state()
            if state["state"] in ("running", "ended"):
                return
            if state["state"] != "starting":
                raise RunError(f"the probes do not start: {state.get('error') or state['state']}")
            time.sleep(POLL_SECONDS)
        raise RunError(f"the probes have not started within {START_SECONDS:g} s: see {self.path}/{LOG}")

    def is_alive(self) -> bool:
        """Whether the probes run, or are about to."""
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

    def _noted(self) -> RunState:
        try:
            with open(os.path.join(self.path, STATE), encoding="utf-8") as stream:
                state: RunState = json.load(stream)
                return state
        except (OSError, ValueError):
            return {}

    def _log(self) -> str:
        try:
            with open(os.path.join(self.path, LOG), encoding="utf-8", errors="replace") as stream:
                return stream.read()[-2000:].strip()
        except OSError:
            return ""
