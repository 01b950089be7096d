# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start, find and end the lab's background process (see `agent`)."""

from __future__ import annotations

import hashlib
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

from . import process
from .errors import LabError
from .identity import COLLECTION, Identity

START_SECONDS = 15.0


def hash_source() -> str:
    """Return a hash of this package's source, so that an agent of older code is replaced."""
    digest = hashlib.sha256()
    for path in sorted(Path(__file__).parent.glob("*.py")):
        digest.update(path.read_bytes())
    return digest.hexdigest()


def get_pid_file(identity: Identity) -> Path:
    """Return the file with the pid, start time and code hash of the running agent."""
    return identity.directory / "agent.json"


def read_pid_file(identity: Identity) -> dict[str, str | int]:
    """Return the content of the agent's pid file, or {} if it is missing or invalid."""
    try:
        agent_info = json.loads(get_pid_file(identity).read_text(encoding="utf-8"))
    except (FileNotFoundError, ValueError):
        return {}
    return dict(agent_info)


def is_running(identity: Identity) -> bool:
    """Return whether the lab's agent is there."""
    agent_info = read_pid_file(identity)
    return process.is_alive(int(agent_info.get("pid", 0)), int(agent_info.get("started", 0)))


def ensure_running(identity: Identity) -> None:
    """Start the agent, unless it already runs the current code. Raises LabError if it does not start."""
    if is_running(identity) and read_pid_file(identity).get("code") == hash_source():
        return
    stop(identity)
    log = identity.directory / "agent.log"
    # Without bytecode: files of root would keep the user from replacing the collection.
    command = [sys.executable, "-B", "-m", "plugins.plugin_utils.lab.agent", identity.lab]
    with open(log, "ab") as output:
        # Detach the agent: it must outlive its caller, and the caller must not wait for it.
        subprocess.run(  # noqa: S603 - the command is our own
            ["setsid", "--fork", *command],  # noqa: S607 - it is in the PATH of root
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            cwd="/",
            env={**os.environ, "STEADFAST_ROOT": str(identity.root), "PYTHONPATH": str(COLLECTION)},
            check=True,
        )
    deadline = time.monotonic() + START_SECONDS
    while not is_running(identity):
        if time.monotonic() > deadline:
            tail = "\n".join(log.read_text(encoding="utf-8", errors="replace").splitlines()[-10:])
            raise LabError(f"the lab's agent did not start; its log {log} ends with:\n{tail}")
        time.sleep(0.02)


def stop(identity: Identity) -> None:
    """End the agent, if there is one, by its process id."""
    agent_info = read_pid_file(identity)
    pid = int(agent_info.get("pid", 0))
    started = int(agent_info.get("started", 0))
    if (
        process.is_alive(pid, started)
        and not process.kill(pid, started, signal.SIGTERM, wait=5)
        and not process.kill(pid, started, signal.SIGKILL, wait=5)
    ):
        raise LabError(f"the lab's agent (process {pid}) cannot be ended")
    get_pid_file(identity).unlink(missing_ok=True)
