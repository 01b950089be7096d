# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the writes of a run back, which also removes them from the cluster."""

from __future__ import annotations

import json

from .kinds import reader_of
from .samples import read_recording_file, to_ranges
from .spec import RunSpec
from .writes import ReadError, ReadRequest


def read_back(spec: RunSpec, samples_path: str, patience_s: float) -> None:
    """Append a ``readback`` line for each writing probe to the samples of an ended run, unless it has these lines."""
    recording = read_recording_file(samples_path)
    lines = []
    for index, probe in enumerate(spec.probes):
        reader = reader_of(probe)
        if reader is None or index in recording.readbacks:
            continue
        attempts = max((sample.seq for sample in recording.samples[index]), default=-1) + 1
        try:
            numbers = to_ranges(reader(ReadRequest(probe, spec.run_id, attempts, patience_s)))
            lines.append(json.dumps({"t": "readback", "probe": index, "numbers": numbers}))
        except (ReadError, OSError, ValueError) as error:
            lines.append(json.dumps({"t": "readback", "probe": index, "error": str(error)}))
    with open(samples_path, "r+b") as stream:
        # A run that was killed leaves half a line.
        stream.seek(stream.read().rfind(b"\n") + 1)
        stream.truncate()
        stream.write("".join(f"{line}\n" for line in lines).encode())
