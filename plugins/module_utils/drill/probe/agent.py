# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program that runs the probes, detached on the client host.

It writes its samples into a run directory (see ``run_directory``). It ends at the deadline of the run, on SIGTERM,
or when the samples file is full. If its loop hangs, SIGALRM ends it.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sys
from collections.abc import Sequence
from typing import TypedDict

from .kinds import get_reader
from .prober import ReadError, ReadRequest
from .runner import Runner
from .samples import read_recording_file, to_ranges
from .spec import RunSpec, parse_run
from .timing import raise_priority

SPEC = "spec.json"
SAMPLES = "samples.jsonl"
STATE = "state.json"
ALARM_GRACE_SECONDS = 15
REMOVE_SECONDS = 30


class RunState(TypedDict, total=False):
    """The state of a run."""

    #: absent, starting, running, ended, failed or killed
    state: str
    pid: int
    #: why it has ended, or failed
    reason: str
    error: str


def remove_directory(directory: str) -> None:
    """Remove a run, and the directory of all runs if it was the last."""
    for name in os.listdir(directory):
        os.unlink(os.path.join(directory, name))
    os.rmdir(directory)
    with contextlib.suppress(OSError):
        os.rmdir(os.path.dirname(directory))


def write_state(directory: str, values: RunState) -> None:
    """Replace the state file in one step, so that a reader never sees half of it."""
    path = os.path.join(directory, STATE)
    with open(f"{path}.new", "w", encoding="utf-8") as stream:
        json.dump(values, stream)
    os.replace(f"{path}.new", path)


def run_probes(directory: str) -> str:
    """Run the probes that are specified in a run directory, and return why the run ended.

    Raises OSError or ValueError (also SpecError), and writes that error to the state file.
    """
    pid = os.getpid()
    try:
        with open(os.path.join(directory, SPEC), encoding="utf-8") as stream:
            spec = parse_run(json.load(stream))
        # The default action kills the process, even if Python hangs.
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        signal.setitimer(signal.ITIMER_REAL, spec.max_seconds + ALARM_GRACE_SECONDS)
        with open(os.path.join(directory, SAMPLES), "wb") as stream:
            runner = Runner(
                spec,
                stream,
                on_start=lambda: write_state(directory, {"state": "running", "pid": pid}),
                scheduling=raise_priority(),
            )
            runner.install_signal_handlers()
            reason = runner.run()
    except Exception as error:
        write_state(directory, {"state": "failed", "pid": pid, "error": str(error)})
        raise
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
    write_state(directory, {"state": "ended", "pid": pid, "reason": reason})
    if reason == "deadline":
        # The controller is gone. Leave nothing behind, neither in the cluster nor here.
        read_back_writes(spec, os.path.join(directory, SAMPLES), REMOVE_SECONDS)
        remove_directory(directory)
    return reason


def main(argv: Sequence[str]) -> int:
    """Run the packed program. Its only argument is the run directory."""
    if len(argv) != 1:
        sys.stderr.write("usage: probe.pyz RUN_DIRECTORY\n")
        return 2
    run_probes(argv[0])
    return 0


def read_back_writes(spec: RunSpec, samples_path: str, timeout_s: float) -> None:
    """Read the writes of an ended run back, which also removes them from the cluster.

    Append a ``readback`` line to the samples file for each writing probe that has none yet.
    """
    recording = read_recording_file(samples_path)
    lines = []
    for index, probe in enumerate(spec.probes):
        reader = get_reader(probe)
        if reader is None or index in recording.readbacks:
            continue
        attempts = max((sample.seq for sample in recording.samples[index]), default=-1) + 1
        try:
            numbers = to_ranges(reader(ReadRequest(probe, spec.run_id, attempts, timeout_s)))
            lines.append(json.dumps({"t": "readback", "probe": index, "numbers": numbers}))
        except (ReadError, OSError, ValueError) as error:
            lines.append(json.dumps({"t": "readback", "probe": index, "error": str(error)}))
    with open(samples_path, "r+b") as stream:
        # A run that was killed leaves half a line.
        stream.seek(stream.read().rfind(b"\n") + 1)
        stream.truncate()
        stream.write("".join(f"{line}\n" for line in lines).encode())
