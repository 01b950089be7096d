# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who holds an address, asked on a real wire: three network namespaces on a bridge, one asks, two may answer."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from module_utils import drill
from module_utils.drill.analysis.measures import collect_measures, parse_budgets
from module_utils.drill.analysis.timeline import analyse_samples
from module_utils.drill.model import Outcome
from module_utils.drill.probe.samples import read_recording_file
from module_utils.drill.probe.spec import KINDS
from module_utils.drill.report.build import Fault, RunInput, build_run
from module_utils.host.process import poll

pytestmark = pytest.mark.needs_root
PROBE_COMMAND = str(Path(__file__).with_name("probe_command.py"))
VIP = "10.91.7.100"
VIP6 = "fd91:7::100"


def ip(*arguments: str) -> str:
    result = subprocess.run(["ip", *arguments], check=False, capture_output=True, text=True)
    assert result.returncode == 0, f"ip {' '.join(arguments)}: {result.stderr}"
    return result.stdout


class Network:
    """client, a and b, each with eth0 on one bridge."""

    def __init__(self, directory: Path) -> None:
        self.prefix = f"drill{os.getpid()}"
        self.base = str(directory / "runs")
        self.directory = directory
        self.names = ("client", "a", "b")
        self.hub = f"{self.prefix}-hub"

    def create(self) -> None:
        ip("netns", "add", self.hub)
        ip("-n", self.hub, "link", "add", "name", "br0", "type", "bridge")
        ip("-n", self.hub, "link", "set", "dev", "br0", "up")
        for number, name in enumerate(self.names):
            ip("netns", "add", self.get_namespace(name))
            ip(
                "-n",
                self.hub,
                "link",
                "add",
                "name",
                name,
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                self.get_namespace(name),
            )
            ip("-n", self.hub, "link", "set", "dev", name, "master", "br0", "up")
            ip("-n", self.get_namespace(name), "addr", "add", f"10.91.7.{number + 1}/24", "dev", "eth0")
            ip("-n", self.get_namespace(name), "addr", "add", f"fd91:7::{number + 1}/64", "dev", "eth0", "nodad")
            ip("-n", self.get_namespace(name), "link", "set", "eth0", "up")
            ip("-n", self.get_namespace(name), "link", "set", "lo", "up")

    def get_namespace(self, name: str) -> str:
        return f"{self.prefix}-{name}"

    def mac(self, name: str) -> str:
        return str(json.loads(ip("-n", self.get_namespace(name), "-j", "link", "show", "eth0"))[0]["address"])

    def hold(self, name: str) -> None:
        ip("-n", self.get_namespace(name), "addr", "add", f"{VIP}/32", "dev", "eth0")
        ip("-n", self.get_namespace(name), "addr", "add", f"{VIP6}/128", "dev", "eth0", "nodad")

    def release(self, name: str) -> None:
        ip("-n", self.get_namespace(name), "addr", "del", f"{VIP}/32", "dev", "eth0")
        ip("-n", self.get_namespace(name), "addr", "del", f"{VIP6}/128", "dev", "eth0")

    def python(self, name: str, *arguments: str, may_fail: bool = False) -> subprocess.CompletedProcess[str]:
        environment = {**os.environ, "PYTHONPATH": str(Path(drill.__file__).parents[2])}
        command = ["ip", "netns", "exec", self.get_namespace(name), sys.executable, *arguments]
        result = subprocess.run(command, env=environment, check=False, capture_output=True, text=True)
        assert may_fail or result.returncode == 0, result.stderr
        return result

    def start(self, probes: list[dict[str, Any]]) -> None:
        spec = self.directory / "spec.json"
        spec.write_text(json.dumps({"run_id": "r", "probes": probes, "max_seconds": 60}))
        self.python("client", PROBE_COMMAND, self.base, "start", str(spec))

    def finish(self) -> dict[str, Any]:
        """Stop probing: name -> (samples, interval_us)."""
        self.python("client", PROBE_COMMAND, self.base, "stop")
        recording = read_recording_file(str(Path(self.base) / "r" / "samples.jsonl"))
        return {
            probe["name"]: (samples, round(probe["interval_ms"] * 1000))
            for probe, samples in zip(recording.probes, recording.samples)
        }

    def close(self) -> None:
        for name in self.names:
            subprocess.run(["ip", "netns", "del", self.get_namespace(name)], check=False, capture_output=True)
        subprocess.run(["ip", "netns", "del", self.hub], check=False, capture_output=True)


@pytest.fixture
def network(tmp_path: Path) -> Iterator[Network]:
    if os.geteuid() != 0 or shutil.which("ip") is None:
        pytest.skip("needs root and iproute2 for network namespaces")
    namespaces = Network(tmp_path)
    try:
        namespaces.create()
        yield namespaces
    finally:
        subprocess.run(
            [sys.executable, PROBE_COMMAND, namespaces.base, "remove"],
            env={**os.environ, "PYTHONPATH": str(Path(drill.__file__).parents[2])},
            check=False,
            capture_output=True,
        )
        namespaces.close()


GRATUITOUS = """
import socket
from module_utils.drill.probe.neighbour_wire import build_arp_request
mac = bytes.fromhex(open("/sys/class/net/eth0/address").read().strip().replace(":", ""))
vip = socket.inet_aton("{vip}")
sock = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
sock.bind(("eth0", 0))
sock.send(build_arp_request(mac, vip, vip))
"""


def test_holder_double_holder_announcement_and_stale_entry(network: Network) -> None:
    network.hold("a")
    common = {"kind": "neighbour", "interval_ms": 20, "timeout_ms": 15}
    network.start(
        [{"name": "v4", "target": VIP, **common}, {"name": "v6", "target": VIP6, "interface": "eth0", **common}]
    )
    time.sleep(0.4)
    # The client talks to the VIP once, so that its own table has an entry.
    network.python(
        "client", "-c", f"import socket; socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(b'', ('{VIP}', 9))"
    )
    network.hold("b")
    time.sleep(0.6)
    network.release("a")
    time.sleep(0.4)
    network.python("b", "-c", GRATUITOUS.format(vip=VIP))
    time.sleep(0.4)
    results = network.finish()
    a = network.mac("a")
    b = network.mac("b")
    for name in ("v4", "v6"):
        samples, interval_us = results[name]
        analysis = analyse_samples(samples, interval_us)
        assert analysis.holder_periods[0].holder == a
        assert analysis.holder_periods[-1].holder == b
        assert {holding.holder for holding in analysis.holder_periods} == {a, b}
        split = [sample for sample in samples if (sample.detail or {}).get("also")]
        assert {frozenset([sample.detail["who"], *sample.detail["also"]]) for sample in split} == {frozenset([a, b])}
        # Both had it for 0.6 s at least; each attempt that heard both stands for its interval.
        assert analysis.two_holders_us >= 300_000
        assert analysis.moves >= 1
    announced = [mac for sample in results["v4"][0] for mac in (sample.detail or {}).get("announced", [])]
    assert announced == [b]
    stale = [sample for sample in results["v4"][0] if (sample.detail or {}).get("entry")]
    assert stale
    # Before the announcement the client believed in a, though b alone answered.
    assert {sample.detail["entry"] for sample in stale if sample.detail["who"] == b} == {a}
    assert collect_measures(analyse_samples(*results["v4"]), "neighbour")["stale_us"] >= 100_000


def test_an_address_without_a_holder_times_out(network: Network) -> None:
    network.start([{"name": "v4", "kind": "neighbour", "target": VIP, "interval_ms": 20, "timeout_ms": 15}])
    time.sleep(0.4)
    samples, _interval_us = network.finish()["v4"]
    assert samples
    assert {sample.outcome.value for sample in samples} <= {"timeout", "pending"}


#: answers as a web server, an echo service, an Elasticsearch node, and a MariaDB without an account for the client
SERVER = """
import http.server, socket, socketserver, threading
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.wfile.write(b'HTTP/1.0 200 OK\\r\\n\\r\\n{"status": "green", "master_node": "a"}')
threading.Thread(target=http.server.ThreadingHTTPServer(("", 80), Handler).serve_forever).start()
class Database(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(bytes([3, 0, 0, 0, 0xFF]) + (1130).to_bytes(2, "little"))
threading.Thread(target=socketserver.TCPServer(("", 3306), Database).serve_forever).start()
echo = socket.socket(type=socket.SOCK_DGRAM)
echo.bind(("VIP", 80))
print(flush=True)
while True:
    echo.sendto(*echo.recvfrom(2000))
""".replace("VIP", VIP)
#: These promise that data is kept. Their own tests lose it on purpose.
KINDS_WITH_DATA = {"command", "session", "redis", "elasticsearch"}


def test_each_kind_that_promises_an_answer_fails_if_the_address_goes_away(network: Network) -> None:
    kinds = sorted(set(KINDS) - KINDS_WITH_DATA)
    path = f"{network.base}/r/samples.jsonl"

    def list_outcomes() -> list[bool]:
        return [
            any(sample.outcome is Outcome.OK for sample in samples[-3:])
            for samples in read_recording_file(path).samples
        ]

    network.hold("a")
    command = ["ip", "netns", "exec", network.get_namespace("a"), sys.executable, "-c", SERVER]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as server:
        try:
            assert server.stdout
            server.stdout.readline()
            common = {"target": VIP, "interval_ms": 100}
            ports = {**dict.fromkeys(kinds, 80), "mysql": 3306}
            network.start([{"name": kind, "kind": kind, "port": ports[kind], **common} for kind in kinds])
            assert all(poll(list_outcomes, all, 30, 0.2))
            network.release("a")
            poll(list_outcomes, lambda outcomes: not any(outcomes), 30, 0.2)
        finally:
            server.kill()
    network.finish()
    fault = Fault("none", "a", time.time_ns())
    run = build_run(RunInput("r", "", fault, read_recording_file(path), budgets=parse_budgets({"*": 100})))
    assert {row["probe"]: row["result"] for row in run["verdicts"]} == dict.fromkeys(kinds, "fail")
