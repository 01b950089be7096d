# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real Apache with mod_jk on loopback, in a directory of the test. Behind it are stand-ins that speak AJP."""

from __future__ import annotations

import contextlib
import os
import re
import signal
import socketserver
import struct
import subprocess
import tempfile
import threading
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.host.listeners import read_tcp_listeners
from module_utils.host.process import poll
from module_utils.systems.tomcat.change.mod_jk.service import Apache
from module_utils.systems.tomcat.config.catalina.parser import parse_server
from module_utils.systems.tomcat.config.mod_jk.parser import parse_live_files
from module_utils.systems.tomcat.config.mod_jk.types import BalancerState
from module_utils.systems.tomcat.read import ajp, drains, sessions, status
from module_utils.systems.tomcat.read.balancer import read_balancer
from pipeline_run import collect_configs
from tomcat_cluster import get_instance, render_cluster

MODULES = "/usr/lib/apache2/modules"
MAIN = """ServerName test.invalid
User nobody
Group nogroup
PidFile {root}/../pid
ErrorLog {root}/../error.log
DocumentRoot {root}/..
StartServers 1
MinSpareServers 2
IncludeOptional mods-enabled/*.load
IncludeOptional mods-enabled/*.conf
IncludeOptional sites-enabled/*.conf
"""


class Tomcat(socketserver.StreamRequestHandler):
    """Answers as an instance with the server.xml that was rendered would: with its route and the path."""

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            while head := self.rfile.read(4):
                packets = self.answer(self.rfile.read(int.from_bytes(head[2:], "big")), self.server.instance)
                self.wfile.write(b"".join(b"AB" + struct.pack(">H", len(packet)) + packet for packet in packets))

    def answer(self, asked: bytes, instance: dict[str, Any]) -> list[bytes]:
        if asked[0] == ajp.CPING:
            return [bytes([ajp.CPONG])]
        path = asked[15 : asked.index(b"\0", 15)].decode()
        status = 200 if any(f"{path}/".startswith(f"{context}/") for context in instance["pages"]) else 404
        status = 403 if b"\x0c" + ajp.encode_string(instance["secret"]) not in asked else status
        status = 400 if len(asked) > instance["packet"] else status
        cookie = b"\0\1" + ajp.SET_COOKIE + ajp.encode_string(f"JSESSIONID=1.{instance['route']}")
        head = b"\4" + struct.pack(">H", status) + ajp.encode_string("") + cookie
        return [head, b"\3" + ajp.encode_string(f"{instance['route']} {path}"), b"\5\1"]


class LocalApache:
    """Stands in for systemd, and runs the role's own code against Apache."""

    def __init__(self, place: Path, servers: Sequence[Any]) -> None:
        self.root = place / "etc"
        self.servers = servers
        self.apache = None
        # An address of its own, and ports below those that the kernel hands out: no other test can take them.
        self.address = "127." + ".".join(map(str, (os.getpid() + 2**23).to_bytes(3, "big")))
        self.port = 18080
        self.layout = {"config_dir": str(self.root), "log_dir": str(place), "shm_file": f"{place}/shm"}
        (self.root / "mods-available").mkdir(parents=True)
        load = "LoadModule {0}_module " + MODULES + "/mod_{0}.so\n"
        loaded = "".join(map(load.format, ("mpm_prefork", "authz_core", "authz_host", "alias")))
        (self.root / "apache2.conf").write_text(loaded + MAIN.format(root=self.root))
        for name, head in (("ssl", "# Depends: socache_shmcb\n"), ("socache_shmcb", ""), ("headers", "")):
            (self.root / f"mods-available/{name}.load").write_text(head + load.format(name))

    def pid(self) -> int:
        return self.apache.pid if self.apache and self.apache.poll() is None else 0

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        if command[:2] == ["systemctl", "show"]:
            return 0, f"Id=apache2.service\nActiveState=active\nMainPID={self.pid()}\n", ""
        if command[0] == "systemctl":
            self.systemctl(command[1])
        if command[0] in ("systemctl", "journalctl"):
            return 0, "", ""
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    def systemctl(self, verb: str) -> None:
        if self.pid() and verb.startswith("reload"):
            self.apache.send_signal(signal.SIGUSR1)
            return
        if self.apache:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.apache.pid, signal.SIGTERM)
            self.apache.wait()
            poll(lambda: self.address not in [sock["address"] for sock in read_tcp_listeners(self.run)], bool, 30, 0.1)
        if verb != "stop":
            command = ["/usr/sbin/apache2", "-d", self.root, "-f", "apache2.conf", "-D", "FOREGROUND"]
            self.apache = subprocess.Popen(command, start_new_session=True)

    def balancer(self, *sites: dict[str, Any], hosts: dict[str, Any] | None = None, **variables: Any) -> Apache:
        """The balancer for these variables. PORT1 and PORT2 in mod_jk_properties are those of the Tomcats."""
        numbers = [server.server_address[1] for server in self.servers]
        named = (hosts or {"app1": {}, "app2": {}}).items()
        every = {
            name: {"address": "127.0.0.1", "ports": {"ajp": port}, **entry}
            for (name, entry), port in zip(named, numbers)
        }
        text = re.sub(
            r"PORT(\d)", lambda match: str(numbers[int(match[1]) - 1]), variables.pop("mod_jk_properties", "")
        )
        usual = {"name": "shop", "address": self.address, "port": self.port, "mounts": ["/shop/*"]}
        options = {
            "mod_jk_sites": [{**usual, **site} for site in sites or [{}]],
            "mod_jk_status": {"address": self.address, "port": 18019},
            "mod_jk_layout": self.layout,
            # These tests are about what Apache does with such files.
            "accept": ["mount-without-failover", "tomcat-without-worker", "not-sticky", "no-probing"],
        }
        # without mod_jk's watchdog thread, for which each stop of Apache waits a second
        self.cluster = render_cluster(
            every, **{**options, "mod_jk_properties": text, "mod_jk_maintain_seconds": 0, **variables}
        )
        return Apache(self.run, self.cluster.nodes["lb"].config["balancer"])

    def serve(self, *sites: dict[str, Any], **variables: Any) -> None:
        assert self.balancer(*sites, **variables).apply() == (True, "")
        for server, host in zip(self.servers, collect_configs(self.cluster)):
            instance = get_instance(self.cluster, host)
            parsed = parse_server(instance["server_xml"]["text"])
            server.instance = {
                "pages": instance["pages"],
                "secret": parsed.secret,
                "route": parsed.route,
                "packet": parsed.packet_size,
            }
        self.wait(lambda: not self.problems())

    def wait(self, is_done: Callable[[], bool]) -> None:
        """After a reload, a process with the former files may still take a request."""
        assert poll(is_done, bool, 30, 0.1), self.problems()

    def read_state(self) -> BalancerState:
        expected = self.cluster.nodes["lb"].config["expected"]["balancer"]
        parsed = parse_live_files(expected["layout"])
        members = status.try_read_members(parsed.status_url)
        return read_balancer(self.run, expected, parsed, members, absent=[], addresses=[self.address])

    def problems(self) -> list[str]:
        return self.read_state()["problems"]

    def get(self, path: str, host: str = "", cookie: str = "", base: str = "") -> str:
        """What Tomcat says, or the status of any other answer."""
        answer = sessions.fetch((base or f"http://{self.address}:{self.port}") + path, host, cookie)
        return answer.body.decode() if answer.status == 200 else str(answer.status)

    def routes(self, path: str, **options: str) -> set[str]:
        # The health check has asked the first worker more often, and mod_jk evens that out first.
        return {self.get(path, **options).split()[0] for _ in range(24)}


@pytest.fixture
def local_apache(monkeypatch: pytest.MonkeyPatch) -> Iterator[LocalApache]:
    if not os.path.exists(f"{MODULES}/mod_jk.so"):
        assert not os.environ.get("CI"), "mod_jk is missing"
        pytest.skip("mod_jk is missing: `make setup` installs it")
    if os.geteuid() != 0:
        pytest.skip("needs root, who owns Apache's files")
    with contextlib.ExitStack() as stack:
        place = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        place.chmod(0o755)
        monkeypatch.setattr(drains, "TEMPORARY_FILE", f"{place}/drains.json")
        servers = [stack.enter_context(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Tomcat)) for _ in range(2)]
        for server in servers:
            server.daemon_threads = True
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            stack.callback(server.shutdown)
        apache = LocalApache(place, servers)
        stack.callback(apache.systemctl, "stop")
        yield apache


@pytest.fixture(scope="session")
def certificates() -> list[dict[str, str]]:
    """Certificates of a.example and b.example, with their keys."""
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={}.example -keyout -"
    texts = [
        subprocess.run(command.format(name).split(), capture_output=True, text=True, check=True).stdout for name in "ab"
    ]
    return [dict(zip(("key", "certificate"), re.split("(?=-----BEGIN CERT)", text))) for text in texts]
