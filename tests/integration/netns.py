# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of real daemons in network namespaces: nodes and a client on one bridge, plus faults and probes.

Everything is named after this process and removed by ``Cluster.close``; nothing touches the machine's own network.
Needs root, iproute2 and nftables.
"""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING, Any

from module_utils.daemon.control.client import NotRunning, send_request
from probing import Probe

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

PLUGINS = Path(__file__).resolve().parents[2] / "plugins"
VIP = "10.77.0.100"
VIP6 = "fd77::100"
CLIENT_ADDRESS = "10.77.0.9"
#: What a look costs on a quiet machine.
LOOK_S = 0.05
AUTHKEYS = "auth 1\n1 sha1 network-namespace-key\n"
HA_CF = """keepalive {keepalive}
deadtime {deadtime}
warntime {warntime}
initdead {initdead}
udpport 6694
{media}
auto_failback {failback}
realtime {realtime}
node n1 n2
{extra}
"""


def ip(*arguments: str) -> str:
    """Run iproute2; raises CalledProcessError."""
    return subprocess.run(["ip", *arguments], check=True, capture_output=True, text=True).stdout


def wait_for(condition: Callable[[], object], what: str, seconds: float = 30.0, logs: Callable[[], str] = str) -> None:
    """Poll until true; AssertionError names what did not happen. Generous: for correctness, never for speed.

    A look counts for no more than LOOK_S: when others keep the processor busy, we look less often, and what we wait for
    gets more time, too. ``logs``: asked when the time is up, so that the message tells what was logged while we waited.
    """
    now = time.monotonic()
    waited = 0.0
    while not condition():
        if waited > seconds:
            raise AssertionError(f"within {seconds} s there was not: {what}\n{logs()}")
        time.sleep(0.005)
        before = now
        now = time.monotonic()
        waited += min(now - before, LOOK_S)


class Namespace:
    """One network namespace with ``eth0`` on the cluster's bridge."""

    def __init__(self, name: str) -> None:
        self.name = name
        ip("netns", "add", name)
        self.ip("link", "set", "lo", "up")

    def ip(self, *arguments: str) -> str:
        """Run iproute2 in this namespace."""
        return ip("-n", self.name, *arguments)

    def run(self, *argv: str, **options: Any) -> subprocess.CompletedProcess[str]:
        """Run a program in this namespace."""
        return subprocess.run(
            ["ip", "netns", "exec", self.name, *argv],
            capture_output=True,
            text=True,
            check=options.pop("check", False),
            **options,
        )

    def popen(self, *argv: str, **options: Any) -> subprocess.Popen[str]:
        """Run a program in this namespace, in the background."""
        return subprocess.Popen(["ip", "netns", "exec", self.name, *argv], text=True, **options)

    def has(self, address: str) -> bool:
        """Is the address configured here?"""
        return f" {address}/" in self.ip("-o", "address", "show")

    def nft(self, rules: str) -> None:
        """Replace this namespace's table ``t`` by these rules (empty: none)."""
        script = (
            f"table inet t\ndelete table inet t\ntable inet t {{\n{rules}\n}}\n"
            if rules
            else "table inet t\ndelete table inet t\n"
        )
        self.run("nft", "-f", "-", input=script, check=True)

    def close(self) -> None:
        """Remove it, and with it its devices."""
        subprocess.run(["ip", "netns", "delete", self.name], check=False, capture_output=True)


class Node(Namespace):
    """A node: namespace, configuration directory, and the daemon in it."""

    def __init__(self, prefix: str, name: str, directory: Path) -> None:
        super().__init__(f"{prefix}{name}")
        self.node_name = name
        self.config, self.state, self.runtime = (directory / name / part for part in ("ha.d", "state", "run"))
        for path in (self.config, self.config / "resource.d", self.state, self.runtime):
            path.mkdir(parents=True)
        self.log_path = directory / name / "log"
        self.process: subprocess.Popen[str] | None = None

    def configure(self, ha_cf: str, haresources: str, authkeys: str = AUTHKEYS) -> None:
        """Write the three files."""
        (self.config / "ha.cf").write_text(ha_cf)
        (self.config / "haresources").write_text(haresources)
        (self.config / "authkeys").write_text(authkeys)
        (self.config / "authkeys").chmod(0o600)

    def command(self, *arguments: str) -> list[str]:
        """The command line of the program with this node's directories."""
        return [sys.executable, "-m", "module_utils.daemon.hbctl", *arguments]

    def start(self, env: Mapping[str, str] | None = None, within: Sequence[str] = ()) -> None:
        """Start the daemon; its standard error goes to ``log_path``. ``within``: a program that starts it."""
        directories = ("--config-dir", str(self.config), "--state-dir", str(self.state))
        command = self.command("run", *directories, "--runtime-dir", str(self.runtime), "--node-name", self.node_name)
        with self.log_path.open("a") as log:
            environment = {**os.environ, "PYTHONPATH": str(PLUGINS), **(env or {})}
            self.process = self.popen(
                *within, *command, stderr=log, stdout=log, stdin=subprocess.DEVNULL, env=environment
            )

    def signal(self, number: int) -> None:
        """Signal the daemon."""
        if self.process is None:
            raise AssertionError(f"{self.node_name} was not started")
        self.process.send_signal(number)

    def kill(self) -> None:
        """Send SIGKILL to the daemon; its addresses stay."""
        self.signal(signal.SIGKILL)
        self.wait()

    def stop(self) -> int:
        """Send SIGTERM, wait, and return the exit code."""
        self.signal(signal.SIGTERM)
        return self.wait()

    def wait(self, seconds: float = 20.0) -> int:
        """Wait until the daemon has ended; the exit code."""
        if self.process is None:
            raise AssertionError(f"{self.node_name} was not started")
        return self.process.wait(seconds)

    def hbctl(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Run hbctl with this node's socket."""
        command = self.command(*arguments, "--runtime-dir", str(self.runtime))
        environment = {**os.environ, "PYTHONPATH": str(PLUGINS)}
        return subprocess.run(command, capture_output=True, text=True, env=environment, check=False)

    def tool_arguments(self, *arguments: str) -> list[str]:
        """The program's arguments for a command of Linux-HA heartbeat on this node."""
        folders = (f"--config-dir={self.config}", f"--runtime-dir={self.runtime}", f"--state-dir={self.state}")
        return ["tool", *folders, *arguments]

    def tool(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Run such a command."""
        return self.run("env", f"PYTHONPATH={PLUGINS}", *self.command(*self.tool_arguments(*arguments)))

    def script(self, path: str, body: str) -> None:
        """Write a shell script into the configuration directory."""
        (self.config / path).parent.mkdir(exist_ok=True)
        (self.config / path).write_text(f"#!/bin/sh\n{body}\n")
        (self.config / path).chmod(0o755)

    def status(self) -> dict[str, Any]:
        """The status reply, or {} while the daemon does not answer."""
        try:
            return send_request({"command": "status"}, str(self.runtime))
        except (NotRunning, OSError):
            return {}

    def active(self) -> bool:
        """Is the daemon's state ``active``?"""
        return self.status().get("state") == "active"

    def sees(self, peer: str, state: str) -> bool:
        """Is the peer in this state, as this node sees it?"""
        return any(p["name"] == peer and p["state"] == state for p in self.status().get("peers", ()))

    def log(self) -> str:
        """Return everything logged so far."""
        return self.log_path.read_text() if self.log_path.exists() else ""

    def events(self, code: str) -> list[str]:
        """Return the log lines of an event."""
        return [line for line in self.log().splitlines() if f"event={code} " in line or line.endswith(f"event={code}")]

    def wait_for_events(self, code: str) -> list[str]:
        """Return the log lines of an event once there is one. The worker writes them after the daemon has acted."""
        wait_for(lambda: self.events(code), f"{code} in the log of {self.name}", logs=self.log)
        return self.events(code)

    def close(self) -> None:
        """End the daemon, however it is, and remove the namespace."""
        if self.process is not None and self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        super().close()


class Cluster:
    """Nodes n1, n2, … (two, if not said otherwise) and a client on a bridge."""

    _count = 0

    def __init__(self, directory: Path, size: int = 2) -> None:
        Cluster._count += 1
        self.prefix = f"hb{os.getpid()}x{Cluster._count}"
        self.directory = directory
        self._all: list[Namespace] = []
        self.switch = self._keep(Namespace(f"{self.prefix}sw"))
        self.switch.ip("link", "add", "br0", "type", "bridge")
        self.switch.ip("link", "set", "br0", "up")
        self.nodes: list[Node] = [
            self._keep(Node(self.prefix, f"n{number}", directory)) for number in range(1, size + 1)
        ]
        self.n1, self.n2 = self.nodes[:2]
        self.client = self._keep(Namespace(f"{self.prefix}cl"))
        for number, namespace in (*enumerate(self.nodes, start=1), (9, self.client)):
            self.plug(namespace, number)

    def _keep(self, namespace: Any) -> Any:
        self._all.append(namespace)
        return namespace

    def plug(self, namespace: Namespace, number: int, device: str = "eth0") -> None:
        """Give a namespace a device on the bridge, with the addresses of that number."""
        port = f"p{number}{device}"
        self.switch.ip("link", "add", port, "type", "veth", "peer", "name", device, "netns", namespace.name)
        self.switch.ip("link", "set", port, "master", "br0", "up")
        namespace.ip("address", "add", f"10.77.0.{number}/24", "dev", device)
        namespace.ip("address", "add", f"fd77::{number}/64", "dev", device, "nodad")
        namespace.ip("link", "set", device, "up")

    def second_network(self) -> None:
        """Give each node eth1 on a bridge of its own; the ports there are q1, q2, …"""
        self.switch.ip("link", "add", "br1", "type", "bridge")
        self.switch.ip("link", "set", "br1", "up")
        for number, node in enumerate(self.nodes, start=1):
            self.switch.ip("link", "add", f"q{number}", "type", "veth", "peer", "name", "eth1", "netns", node.name)
            self.switch.ip("link", "set", f"q{number}", "master", "br1", "up")
            node.ip("link", "set", "eth1", "up")
            node.ip("address", "add", f"10.78.0.{number}/24", "dev", "eth1")

    def configure(
        self,
        haresources: str = f"n1 IPaddr::{VIP}/24/eth0\n",
        *,
        extra: str = "",
        media: str = "ucast eth0 10.77.0.1\nucast eth0 10.77.0.2",
        keepalive: str = "50ms",
        deadtime: str = "800ms",
        initdead: str = "2",
        failback: str = "off",
        realtime: str = "on",
    ) -> None:
        """Write the same three files on both nodes."""
        warntime = "400ms"
        text = HA_CF.format(
            keepalive=keepalive,
            deadtime=deadtime,
            warntime=warntime,
            initdead=initdead,
            media=media,
            failback=failback,
            realtime=realtime,
            extra=extra,
        )
        for node in self.nodes:
            node.configure(text, haresources)

    def cable(self, node: Node, *state: str, device: str = "eth0") -> None:
        """What the switch does with a node's port: ``down`` and ``up`` are a cable that is pulled and put back; with
        ``nomaster`` the node keeps its carrier, and nothing gets through."""
        number = node.node_name[1:]
        self.switch.ip("link", "set", f"p{number}eth0" if device == "eth0" else f"q{number}", *state)

    def boot(self) -> None:
        """Start all daemons and wait until they are active."""
        for node in self.nodes:
            node.start()
        for node in self.nodes:
            wait_for(node.active, f"{node.node_name} active", logs=self.logs)

    def start(self) -> None:
        """Start both daemons and wait until they are active and n1 holds the VIP.

        Which node takes first when both start at once is for the tests of the start; the others begin with n1."""
        self.boot()
        wait_for(lambda: len(self.holders()) == 1, "one holder", logs=self.logs)
        if self.holders() == ["n2"]:
            self.n1.hbctl("takeover")
            wait_for(lambda: self.holders() == ["n1"], "n1 takes over", logs=self.logs)

    def holders(self, address: str = VIP) -> list[str]:
        """The nodes on which the address is configured."""
        return [node.node_name for node in self.nodes if node.has(address)]

    def node(self, name: str) -> Node:
        """A node by name."""
        return next(node for node in self.nodes if node.node_name == name)

    def other(self, name: str) -> Node:
        """The other node."""
        return next(node for node in self.nodes if node.node_name != name)

    def probe(self, target: str = VIP, interval_s: float = 0.005) -> Probe:
        """Probe an address from the client while in the ``with`` block."""
        return Probe(self.client.name, target, interval_s)

    def neighbour(self, address: str = VIP) -> str:
        """The client's neighbour entry for an address: the hardware address, or empty."""
        words = self.client.ip("neighbour", "show", address).split()
        return words[words.index("lladdr") + 1] if "lladdr" in words else ""

    def mac(self, node: Namespace, device: str = "eth0") -> str:
        """A node's hardware address."""
        words = node.ip("-o", "link", "show", "dev", device).split()
        return words[words.index("link/ether") + 1]

    def logs(self) -> str:
        """Both nodes' logs, for a failed assertion."""
        return "\n".join(f"--- {node.node_name}\n{node.log()}" for node in self.nodes)

    def close(self) -> None:
        """Remove everything."""
        for namespace in reversed(self._all):
            namespace.close()


def usable() -> str:
    """Return why namespaces cannot be created here; empty if they can."""
    if os.geteuid() != 0:
        return "needs root"
    missing = [program for program in ("ip", "nft") if shutil.which(program) is None]
    return f"needs {', '.join(missing)}" if missing else ""
