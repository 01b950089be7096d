# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What clients notice of a clean stop and of the return: by ICMP, by new TCP connections, by HTTP, every 5 ms."""

from __future__ import annotations

import json
import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from module_utils.drill.analysis.timeline import analyse_samples
from module_utils.drill.probe.samples import read_recording_file
from netns import PLUGINS, VIP, Cluster, wait_for

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Iterator

#: Answers hundreds of probes a second with next to no processor time, and has that also on a busy machine, like probes
#: and daemons: what it does not answer would look like an outage.
SERVER = """
import os, selectors, socket, sys

os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(1))
body = f"served by {sys.argv[1]}".encode()
page = b"HTTP/1.0 200 OK\\r\\nContent-Length: %d\\r\\n\\r\\n%b" % (len(body), body)
listener = socket.create_server(("", 80), backlog=4096)
waiting = selectors.DefaultSelector()
waiting.register(listener, selectors.EVENT_READ)
while True:
    for key, _events in waiting.select():
        if key.fileobj is listener:
            waiting.register(listener.accept()[0], selectors.EVENT_READ)
            continue
        waiting.unregister(key.fileobj)
        with key.fileobj as client:
            try:
                if client.recv(4096):
                    client.sendall(page)
            except OSError:
                pass  # probes hang up as soon as they know
"""
#: On a quiet machine nothing is lost. As in the scenarios, a busy one may need three times what a move takes.
BUDGET_US = 150_000


@pytest.fixture
def pages(cluster: Cluster) -> Iterator[None]:
    """A web server on each node, outside of the group: only the VIP moves."""
    servers: list[subprocess.Popen[str]] = [
        node.popen(sys.executable, "-c", SERVER, node.node_name) for node in cluster.nodes
    ]
    yield
    for server in servers:
        server.kill()
        server.wait()


@pytest.mark.usefixtures("pages")
@pytest.mark.parametrize("failback", ["on", "off"])
def test_a_clean_stop_and_the_return_cost_no_client_anything(cluster: Cluster, tmp_path: Path, failback: str) -> None:
    cluster.configure(failback=failback)
    cluster.start()
    common = {"target": VIP, "interval_ms": 5, "timeout_ms": 1000}
    probes = [
        {"name": "ping", "kind": "icmp", **common},
        {"name": "connect", "kind": "tcp", "port": 80, **common},
        {"name": "page", "kind": "http", "port": 80, "expect_body": "served by", **common},
    ]
    spec = tmp_path / "spec.json"
    runs = str(tmp_path / "runs")
    spec.write_text(json.dumps({"run_id": "r", "max_seconds": 60, "probes": probes}))

    def drill(*arguments: str) -> None:
        done = cluster.client.run(
            "env",
            f"PYTHONPATH={PLUGINS}",
            sys.executable,
            str(Path(__file__).parents[1] / "drill/probe_command.py"),
            runs,
            *arguments,
        )
        assert done.returncode == 0, done.stdout + done.stderr

    drill("start", str(spec))
    drill("steady", "300")
    assert cluster.n1.stop() == 0
    wait_for(lambda: cluster.holders() == ["n2"], "n2 alone holds", logs=cluster.logs)
    time.sleep(0.5)
    cluster.n1.start()
    home = "n1" if failback == "on" else "n2"
    wait_for(lambda: cluster.n1.active() and cluster.n2.sees("n1", "active"), "n1 is back", logs=cluster.logs)
    wait_for(lambda: cluster.holders() == [home], f"{home} holds", seconds=20, logs=cluster.logs)
    time.sleep(1)
    drill("stop")
    assert cluster.holders() == [home]
    recording = read_recording_file(str(tmp_path / "runs" / "r" / "samples.jsonl"))
    for probe, samples in zip(recording.probes, recording.samples):
        analysis = analyse_samples(samples, 5_000)
        assert analysis.sent > 200
        assert analysis.recovered
        assert analysis.outage_us <= BUDGET_US, f"{probe['name']} {analysis.outages}\n{cluster.logs()}"
