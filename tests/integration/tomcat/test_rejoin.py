# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two real Tomcats on loopback, with the role's server.xml: a restarted peer becomes a member again."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from steadfast_lab.tomcat import archive

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "unit"))

from tomcat_cluster import get_instance, render_cluster

PORTS = {"app1": {"ajp": 18209, "cluster": 14200, "http": -1}, "app2": {"ajp": 18309, "cluster": 14300, "http": -1}}
#: Longer than the failure detector waits for an answer, and shorter than the membership's expirationTime.
PAUSE_SECONDS = 2.3


def wait_until(condition: Callable[[], bool], what: str, seconds: float = 60) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"timed out: {what}"
        time.sleep(0.002)


class Tomcat:
    """One instance in a directory of the test."""

    def __init__(self, home: Path, base: Path, server_xml: str) -> None:
        self.home, self.base = home, base
        (base / "conf").mkdir(parents=True)
        (base / "conf/server.xml").write_text(server_xml)
        self.process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        options = "-Xmx64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.language=en"
        environment = {**os.environ, "CATALINA_BASE": str(self.base), "CATALINA_OPTS": options}
        with (self.base / "log").open("wb") as log:
            command = [self.home / "bin/catalina.sh", "run"]
            self.process = subprocess.Popen(command, env=environment, stdout=log, stderr=log)

    def send(self, number: signal.Signals) -> None:
        assert self.process
        self.process.send_signal(number)

    def stop(self, number: signal.Signals = signal.SIGKILL) -> None:
        if self.process:
            self.send(number)
            self.process.wait(60)

    def count(self, text: str) -> int:
        return (self.base / "log").read_text().count(text)


def has_unread_bytes(port: int) -> bool:
    rows = [row.split() for name in ("tcp", "tcp6") for row in Path("/proc/net", name).read_text().splitlines()[1:]]
    established = [row for row in rows if row[1].endswith(f":{port:04X}") and row[3] == "01"]
    return any(int(row[4].partition(":")[2], 16) for row in established)


@pytest.fixture
def tomcats(tmp_path: Path) -> Iterator[list[Tomcat]]:
    subprocess.run(["tar", "-xf", archive()["path"], "--strip-components=1", "-C", tmp_path], check=True)
    cluster = render_cluster({name: {"address": "127.0.0.1", "ports": ports} for name, ports in PORTS.items()})
    texts = {name: get_instance(cluster, name)["server_xml"]["content"] for name in PORTS}
    with contextlib.ExitStack() as stack:
        instances = [Tomcat(tmp_path, tmp_path / name, text) for name, text in texts.items()]
        for instance in instances:
            stack.callback(instance.stop)
            instance.start()
        yield instances


def test_a_restarted_peer_is_added_again_although_it_misses_the_first_test(tomcats: list[Tomcat]) -> None:
    app1, app2 = tomcats
    wait_until(lambda: all(tomcat.count("Server startup in") for tomcat in tomcats), "both start")
    wait_until(lambda: app2.count("Replication member added") > 0, "app2 adds app1")
    app1.stop(signal.SIGTERM)
    wait_until(lambda: app2.count("Received member disappeared") > 0, "app2 removes app1")
    added_before = app2.count("Replication member added")

    # Hold app2 until app1 has announced itself. Then hold app1, so that it misses the test of app2.
    app1.start()
    wait_until(lambda: app1.count("Receiver Server Socket bound") > 0, "app1 opens its port")
    app2.send(signal.SIGSTOP)
    wait_until(lambda: has_unread_bytes(PORTS["app2"]["cluster"]), "app1 announces itself")
    app1.send(signal.SIGSTOP)
    app2.send(signal.SIGCONT)
    time.sleep(PAUSE_SECONDS)
    app1.send(signal.SIGCONT)

    wait_until(lambda: app2.count("Replication member added") > added_before, "app2 adds app1 again", 20)
