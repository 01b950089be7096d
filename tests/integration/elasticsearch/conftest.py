# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real servers on loopback, for each version that the Java of Debian 12 runs."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from module_utils.systems.elasticsearch.read.api import Client, Credentials
from steadfast_lab.elasticsearch import ensure_archive

#: The server refuses to run as root.
NOBODY = 65534
SETTINGS = """
discovery.type: single-node
network.host: 127.0.0.1
http.port: 0
transport.port: 0
node.portsfile: true
cluster.routing.allocation.disk.threshold_enabled: false
xpack.security.enabled: true
xpack.security.authc.anonymous.roles: superuser
"""


@contextlib.contextmanager
def run_server(major: str, repositories: Path) -> Iterator[Client]:
    """Yield the client of a new server. It needs no login, and has the index of the system for users and roles."""
    with tempfile.TemporaryDirectory() as name:
        home = Path(name)
        subprocess.run(["tar", "-xf", ensure_archive(major)["path"], "--strip-components=1", "-C", home], check=True)
        (home / "config" / "elasticsearch.yml").write_text(f"{SETTINGS}path.repo: {repositories}\n")
        java_home = str(Path(shutil.which("java") or "").resolve().parents[1])
        environment = {"PATH": os.environ["PATH"], "ES_JAVA_HOME": java_home, "ES_JAVA_OPTS": "-Xms384m -Xmx384m"}
        as_user = []
        if os.geteuid() == 0:
            subprocess.run(["chown", "-R", str(NOBODY), home, repositories], check=True)
            as_user = ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"]
        command = [*as_user, str(home / "bin" / "elasticsearch"), "--quiet"]
        with subprocess.Popen(command, cwd=home, env=environment, start_new_session=True) as server:
            try:
                ports = home / "logs" / "http.ports"
                deadline = time.monotonic() + 300
                while not ports.exists():
                    assert server.poll() is None
                    assert time.monotonic() < deadline
                    time.sleep(0.2)
                client = Client("127.0.0.1", int(ports.read_text().split()[0].rpartition(":")[2]), Credentials())
                client.call("GET", "/_cluster/health", query={"wait_for_status": "yellow"}, extra_timeout_s=60)
                client.call("PUT", "/_security/role/first", {"cluster": ["monitor"]}, extra_timeout_s=60)
                yield client
            finally:
                os.killpg(server.pid, signal.SIGKILL)


@pytest.fixture(scope="session", params=["8", pytest.param("7", marks=pytest.mark.slow)])
def major(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="session")
def repositories(major: str) -> Iterator[Path]:
    """The directory path.repo."""
    with tempfile.TemporaryDirectory(suffix=major) as name:
        yield Path(name)


@pytest.fixture(scope="session")
def client(major: str, repositories: Path) -> Iterator[Client]:
    with run_server(major, repositories) as client:
        yield client


@pytest.fixture
def empty_client(major: str, repositories: Path) -> Iterator[Client]:
    """Another cluster, with the same path.repo."""
    with run_server(major, repositories) as client:
        yield client
