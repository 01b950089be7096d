# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module drill_probe does, for each value of ``state``."""

from __future__ import annotations

import base64
import gzip
import os
import socket
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Optional, TypedDict

from ...host.client import is_mysql_at
from .datagram import open_icmp_socket
from .follow import Follower, Timeouts
from .run_directory import RunDirectory, RunError
from .spec import CLOSED_PORT, MAX_PROBES, ProbeOptions, ProbeSpec, RunSpec, parse_run, switch_to_mysql

#: seconds until a probe without a single good answer is given up
_FIRST_ANSWER_S = 4.0
#: seconds to wait for a cluster when the writes are only to be removed
_REMOVE_S = 2.0
_READ_S = 60.0
_FILE_OPTIONS = ("password_file", "ca_file", "cert_file", "key_file")


class ProbeArguments(TypedDict, total=False):
    """The options of the module drill_probe."""

    state: str
    run_id: str
    probes: list[ProbeOptions]
    files: dict[str, str]
    max_seconds: float
    steady_ms: float
    timeout: float
    watch_seconds: float
    return_sessions: bool


class ProbeReply(TypedDict, total=False):
    """The result of the module drill_probe."""

    changed: bool
    #: name of a probe -> why it is not steady
    problems: dict[str, str]
    #: name of a probe -> the milliseconds of its fastest good answer
    latencies_ms: dict[str, float]
    #: the samples file, compressed with gzip, in base64
    samples: str
    #: file -> cookies. As ``files`` of another run, they continue the sessions.
    sessions: dict[str, str]
    #: the probes of the kind tcp that MariaDB or MySQL has greeted
    mysql_probes: list[str]


def start_probes(run: RunDirectory, arguments: ProbeArguments) -> ProbeReply:
    """Start the probes, and wait until they are steady. If they are not, remove them. Raises RunError, SpecError."""
    spec = parse_run(
        {"run_id": run.run_id, "probes": arguments["probes"], "max_seconds": arguments["max_seconds"]},
    )
    files = arguments.get("files") or {}
    try:
        run.start(_adapt_to_client(spec, run.path, files), files)
    except RunError:
        if run.read_state()["state"] == "failed":
            run.remove()
        raise
    follower = Follower(run.get_samples_path())
    timeouts = Timeouts(arguments["timeout"], first_answer_s=_FIRST_ANSWER_S)
    problems = (
        follower.wait_until_steady(round(arguments["steady_ms"] * 1000), timeouts, run.is_alive)
        or follower.find_overloaded_probes()
    )
    if problems:
        remove_probes(run, arguments)
    latencies = {streak.probe["name"]: streak.fastest_us / 1000 for streak in follower.streaks if streak.fastest_us}
    return {"changed": not problems, "problems": problems, "latencies_ms": latencies}


def try_probes(run: RunDirectory, arguments: ProbeArguments) -> ProbeReply:
    """Run the probes for a moment and remove them, to find out whether this host can be the client."""
    bare = [probe for probe in arguments["probes"] if probe["kind"] == "tcp" and not probe.get("expect_banner")]
    with ThreadPoolExecutor(MAX_PROBES) as pool:
        answers = pool.map(lambda probe: is_mysql_at(probe["target"], probe["port"]), bare)
    names = [probe["name"] for probe, is_mysql in zip(bare, answers) if is_mysql]
    reply = start_probes(run, {**arguments, "probes": switch_to_mysql(arguments["probes"], names)})
    remove_probes(run, arguments)
    return {**reply, "changed": False, "mysql_probes": names}


def collect_samples(run: RunDirectory, arguments: ProbeArguments) -> ProbeReply:
    """Wait until the probes are steady, stop them, read their writes back, and remove the run. Raises RunError."""
    if not os.path.exists(run.get_samples_path()):
        raise RunError(f"the probes {run.run_id} have ended and removed themselves, or this host was restarted")
    timeouts = Timeouts(arguments["timeout"], first_loss_s=arguments["watch_seconds"])
    problems = Follower(run.get_samples_path()).wait_until_steady(
        round(arguments["steady_ms"] * 1000), timeouts, run.is_alive
    )
    run.stop()
    run.read_back(_REMOVE_S if problems else _READ_S)
    samples = gzip.compress(Path(run.get_samples_path()).read_bytes(), 6, mtime=0)
    reply: ProbeReply = {"changed": True, "problems": problems, "samples": base64.b64encode(samples).decode()}
    if arguments.get("return_sessions"):
        reply["sessions"] = {path.name: path.read_text("utf-8") for path in Path(run.path).glob("session-*.json")}
    run.remove()
    return reply


def remove_probes(run: RunDirectory, _arguments: Optional[ProbeArguments] = None) -> ProbeReply:
    """Stop the probes, and remove their writes and their files."""
    run.stop()
    if os.path.exists(run.get_samples_path()):
        run.read_back(_REMOVE_S)
    return {"changed": run.remove()}


ACTIONS: Mapping[str, Callable[[RunDirectory, ProbeArguments], ProbeReply]] = {
    "started": start_probes,
    "tried": try_probes,
    "collected": collect_samples,
    "absent": remove_probes,
}


def _adapt_to_client(spec: RunSpec, directory: str, files: Mapping[str, str]) -> RunSpec:
    """Return the run with full paths for its files, and without pings if this user may not send them."""
    probes = []
    for probe in spec.probes:
        options = probe.options.copy()
        for name in _FILE_OPTIONS:
            if (value := str(options.get(name))) in files:
                options[name] = os.path.join(directory, value)  # type: ignore[literal-required]
        probes.append(_replace_ping(replace(probe, options=options)))
    return replace(spec, probes=probes)


def _replace_ping(probe: ProbeSpec) -> ProbeSpec:
    """Replace an ICMP probe by a TCP probe if this user may not ping. A reset also shows that the address is up."""
    if probe.kind != "icmp":
        return probe
    try:
        open_icmp_socket(socket.AF_INET).close()
    except PermissionError:
        return replace(probe, kind="tcp", port=CLOSED_PORT, options={"accept_refused": True})
    return probe
