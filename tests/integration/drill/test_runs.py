# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs of the detached probe agent, from start to end."""

from __future__ import annotations

import contextlib
import os
import signal
import socketserver
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import ClassVar

import pytest
from module_utils import drill
from module_utils.drill.analysis.timeline import analyse_samples
from module_utils.drill.model import Outcome
from module_utils.drill.probe.follow import Follower, Timeouts
from module_utils.drill.probe.run_directory import RunDirectory, RunError
from module_utils.drill.probe.samples import Recording, read_recording_file
from module_utils.drill.probe.spec import parse_run

Start = Callable[..., RunDirectory]
ECHO = {"name": "lo", "kind": "icmp", "target": "127.0.0.1", "interval_ms": 5}


def wait_until(condition: Callable[[], bool], seconds: float = 20) -> None:
    """Wait for a condition; the limit is only there so that a broken program ends the test."""
    end = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < end, "the condition did not come true"
        time.sleep(0.02)


def read_samples(run: RunDirectory) -> Recording:
    run.stop()
    return read_recording_file(run.get_samples_path())


def wait_until_steady(run: RunDirectory, steady_us: int = 300_000) -> list[str]:
    return list(Follower(run.get_samples_path()).wait_until_steady(steady_us, Timeouts(20), run.is_alive))


class Page(BaseHTTPRequestHandler):
    """A page with a name and a session that counts."""

    protocol_version = "HTTP/1.1"
    counts: ClassVar[dict[str, int]] = {}

    def do_GET(self) -> None:
        session = self.headers.get("Cookie", "").partition("S=")[2]
        key = session or f"{time.monotonic_ns()}"
        self.counts[key] = self.counts.get(key, 0) + 1
        body = f"node1 counts {self.counts[key]}".encode()
        self.send_response(200 if self.path == "/" else 404)
        if not session:
            self.send_header("Set-Cookie", f"S={key}")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        pass


@contextlib.contextmanager
def serve_http(handler: type[BaseHTTPRequestHandler]) -> Iterator[int]:
    """The port of a web server on loopback."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), handler)
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    yield server.server_address[1]
    server.shutdown()
    server.server_close()
    thread.join()


@pytest.fixture
def page() -> Iterator[int]:
    Page.counts.clear()
    with serve_http(Page) as port:
        yield port


def test_a_run_starts_once_and_ends_with_a_footer(start: Start) -> None:
    run = start([ECHO])
    assert run.read_state()["state"] == "running"
    again = parse_run({"run_id": "r1", "probes": [ECHO], "max_seconds": 60})
    assert run.start(again) is False
    with pytest.raises(RunError, match="running with other probes"):
        run.start(parse_run({"run_id": "r1", "probes": [{**ECHO, "interval_ms": 7}]}))
    assert wait_until_steady(run) == []
    assert run.stop() is True
    assert run.stop() is False
    assert run.read_state()["state"] == "ended"
    recording = read_samples(run)
    assert recording.footer is not None
    assert recording.footer["reason"] == "stopped"
    with pytest.raises(RunError, match="its samples are kept"):
        run.start(again)
    assert run.remove() is True
    assert run.read_state() == {"state": "absent"}


def test_probes_survive_their_parent_process(tmp_path: Path) -> None:
    base = str(tmp_path / "runs")
    program = (
        "import json, os, signal, sys\n"
        "from module_utils.drill.probe.run_directory import RunDirectory\n"
        "from module_utils.drill.probe.spec import parse_run\n"
        f"RunDirectory({base!r}, 'r').start(parse_run({{'run_id': 'r', 'probes': [{ECHO!r}], 'max_seconds': 30}}))\n"
        "os.killpg(os.getpgrp(), signal.SIGKILL)\n"
    )
    path = str(Path(drill.__file__).parents[2])
    started = subprocess.run(
        [sys.executable, "-c", program], env={**os.environ, "PYTHONPATH": path}, start_new_session=True, check=False
    )
    assert started.returncode == -signal.SIGKILL
    run = RunDirectory(base, "r")
    try:
        assert run.read_state()["state"] == "running"
        assert wait_until_steady(run) == []
    finally:
        assert run.stop() is True


def test_a_run_that_is_forgotten_removes_itself(start: Start) -> None:
    run = start([ECHO], max_seconds=3)
    wait_until(lambda: not os.path.exists(run.base), 60)


def test_a_full_file_ends_the_run_within_its_bounds(start: Start) -> None:
    run = start([{**ECHO, "interval_ms": 1}], max_bytes=8192)
    wait_until(lambda: run.read_state()["state"] == "ended")
    assert run.read_state()["reason"] == "file full"
    assert os.path.getsize(run.get_samples_path()) <= 8192


def test_a_killed_agent_is_told_apart_from_an_ended_one(start: Start) -> None:
    run = start([ECHO])
    assert wait_until_steady(run, 100_000) == []
    os.kill(int(run.read_state()["pid"]), signal.SIGKILL)
    wait_until(lambda: run.read_state()["state"] == "killed")
    recording = read_samples(run)
    assert recording.footer is None
    assert recording.samples[0]


def test_a_probe_that_is_stopped_for_a_while_is_blind_and_counts_nothing_as_lost(start: Start) -> None:
    run = start([ECHO])
    assert wait_until_steady(run, 200_000) == []
    pid = int(run.read_state()["pid"])
    os.kill(pid, signal.SIGSTOP)
    time.sleep(0.6)
    os.kill(pid, signal.SIGCONT)
    assert wait_until_steady(run, 300_000) == []
    analysis = analyse_samples(read_samples(run).samples[0], 5_000)
    assert analysis.outages == []
    assert analysis.blind_us >= 500_000


def test_a_run_that_cannot_start_says_why(start: Start) -> None:
    with pytest.raises(RunError, match=r"do not start: x: the name no-such-host\.invalid does not resolve"):
        start([{"name": "x", "kind": "icmp", "target": "no-such-host.invalid"}])


def test_a_base_directory_open_to_others_is_refused(tmp_path: Path) -> None:
    base = tmp_path / "open"
    base.mkdir()
    base.chmod(0o777)
    with pytest.raises(RunError, match="only its owner"):
        RunDirectory(str(base), "r").start(parse_run({"run_id": "r", "probes": [ECHO]}))


class Echo(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        self.request[1].sendto(self.request[0] + b"node7", self.client_address)


def test_every_kind_side_by_side(start: Start, page: int) -> None:
    echo = socketserver.UDPServer(("127.0.0.1", 0), Echo)
    thread = threading.Thread(target=echo.serve_forever)
    thread.start()
    run = start(
        [
            {"name": "icmp6", "kind": "icmp", "target": "::1"},
            {"name": "udp", "kind": "udp", "target": "127.0.0.1", "port": echo.server_address[1]},
            {"name": "tcp", "kind": "tcp", "target": "127.0.0.1", "port": page},
            {"name": "closed", "kind": "tcp", "target": "127.0.0.1", "port": 1},
            {"name": "deaf", "kind": "udp", "target": "127.0.0.1", "port": 1, "interval_ms": 10},
            {"name": "page", "kind": "http", "target": "127.0.0.1", "port": page, "identify": r"(node\d) counts"},
            {"name": "wrong", "kind": "http", "target": "127.0.0.1", "port": page, "path": "/none", "interval_ms": 50},
            {
                "name": "session",
                "kind": "http",
                "target": "127.0.0.1",
                "port": page,
                "session": True,
                "interval_ms": 50,
            },
        ]
    )
    time.sleep(1)
    recording = read_samples(run)
    echo.shutdown()
    echo.server_close()
    thread.join()
    # On a busy machine an answer can be late.
    late = {Outcome.PENDING, Outcome.TIMEOUT}
    by_name = {
        probe["name"]: [sample for sample in samples if sample.outcome not in late]
        for probe, samples in zip(recording.probes, recording.samples)
    }
    outcomes = {name: {sample.outcome for sample in samples} for name, samples in by_name.items()}
    assert outcomes == {
        "icmp6": {Outcome.OK},
        "udp": {Outcome.OK},
        "tcp": {Outcome.OK},
        "closed": {Outcome.REFUSED},
        "deaf": {Outcome.REFUSED},
        "page": {Outcome.OK},
        "wrong": {Outcome.WRONG},
        "session": {Outcome.OK},
    }
    assert {(sample.detail or {}).get("who") for sample in by_name["udp"]} == {"node7"}
    assert {(sample.detail or {}).get("who") for sample in by_name["page"]} == {"node1"}
    assert {(sample.detail or {}).get("status") for sample in by_name["wrong"]} == {404}
    # One session among them has been counted up, the others began at one each time.
    assert max(Page.counts.values()) >= 3


def test_https_checks_the_certificate(start: Start, tmp_path: Path) -> None:
    key = tmp_path / "key.pem"
    cert = tmp_path / "cert.pem"
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=vip"
    files = ["-addext", "subjectAltName=IP:127.0.0.1", "-keyout", str(key), "-out", str(cert)]
    openssl = subprocess.run([*command.split(), *files], capture_output=True, check=False)
    if openssl.returncode != 0:
        pytest.skip("needs openssl 1.1.1 or later to make a certificate")
    server = ThreadingHTTPServer(("127.0.0.1", 0), Page)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(cert, key)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    server.handle_error = lambda request, client_address: None  # type: ignore[method-assign]
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    common = {"kind": "http", "target": "127.0.0.1", "port": server.server_address[1], "tls": True, "interval_ms": 100}
    # This server makes one handshake at a time, and has no priority. Its speed is not what is tested.
    common["timeout_ms"] = 10_000
    run = start(
        [
            {"name": "trusted", "ca_file": str(cert), **common},
            {"name": "distrusted", **common},
            {"name": "careless", "verify_tls": False, **common},
        ]
    )

    def has_answers() -> bool:
        probes = read_recording_file(run.get_samples_path()).samples
        return all(sum(sample.outcome is not Outcome.PENDING for sample in samples) >= 3 for samples in probes)

    wait_until(has_answers)
    recording = read_samples(run)
    server.shutdown()
    server.server_close()
    thread.join()
    outcomes = [{s.outcome for s in samples if s.outcome is not Outcome.PENDING} for samples in recording.samples]
    assert outcomes == [{Outcome.OK}, {Outcome.WRONG}, {Outcome.OK}]
    assert "certificate verify failed" in str(recording.samples[1][0].detail)


SPIN = """
import os, time
from module_utils.drill.probe.timing import raise_priority
granted = raise_priority()
end = time.monotonic() + 20
while granted == "real-time" and os.sched_getscheduler(0) & ~os.SCHED_RESET_ON_FORK == os.SCHED_RR:
    assert time.monotonic() < end
print(granted)
"""


def test_a_probe_that_never_sleeps_loses_its_priority() -> None:
    environment = {**os.environ, "PYTHONPATH": str(Path(drill.__file__).parents[2])}
    result = subprocess.run(
        [sys.executable, "-c", SPIN], env=environment, capture_output=True, text=True, check=False, timeout=60
    )
    assert result.returncode == 0, result.stderr
    assert result.stdout.strip() in ("real-time", "nice", "normal")
