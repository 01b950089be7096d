# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two lab nodes with hand-written files, each of which runs Debian's C daemon or ours."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml
from interop_client import Client

from plugins.plugin_utils.lab import Lab
from plugins.plugin_utils.lab.entering import run_in

ROOT = Path(__file__).resolve().parents[3]
NODES = ("node1", "node2")
PEER = dict(zip(NODES, reversed(NODES)))
C = "c"
OURS = "ours"
KEY = "0f6b1c7e5a9d43e8b2c4"
DEADTIME_S = 5
UNIT = "/etc/systemd/system/heartbeat.service"
SPARE = "/root/heartbeat.service"
#: a resource script of the operator's own
SERVICE = """#!/bin/sh
case $2 in
    start) [ ! -e /run/broken ] && touch "/run/serves-$1" ;;
    stop) rm -f "/run/serves-$1" ;;
    status) if [ -e "/run/serves-$1" ]; then echo running; else echo stopped; exit 3; fi ;;
esac
"""
#: The scripts of the C daemon write a message to its FIFO in pieces. The daemon loses it if its timer fires between
#: them: about one in thirty on a busy machine. Here it is written in one piece, and lost only on a test's request.
WHOLE_MESSAGES = r"""
ha_clustermsg() {
    whole=$(cat)
    rm "/run/lose-${whole##*info=}" 2>/dev/null || printf '>>>\n%s\n<<<\n' "$whole" >> "$HA_FIFO"
}
"""


class Pair:
    """node1 is the preferred node of the first VIP, node2 that of the second one if there are two."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.inventory = ROOT / "build" / "lab" / lab.identity.lab / "inventory.yml"
        self.links = {name: {link["ifname"]: link for link in json.loads(self.sh(name, "ip -j a"))} for name in NODES}
        self.network = yaml.safe_load(self.inventory.read_text())["all"]["vars"]["lab_networks"]["service"]
        names = {links["eth0"]["address"]: name for name, links in self.links.items()}
        self.client = Client(lab.state.nodes["client"].pid, names, self.network["vips"][-1])
        self.vips: list[str] = self.network["vips"][:1]
        for node in NODES:
            self.sh(node, "grep -q lose- /etc/ha.d/shellfuncs || cat >> /etc/ha.d/shellfuncs", WHOLE_MESSAGES)

    def sh(self, node: str, line: str, data: str = "") -> str:
        """Run a command line that must succeed. Return its output."""
        code, out, err = run_in(self.lab.state.nodes[node].pid, ["timeout", "120", "sh", "-c", line], data.encode())
        assert code == 0, f"{node}: {line}: {code}: {out.decode()} {err.decode()}"
        return out.decode().strip()

    def detect_daemon(self, node: str) -> str:
        """Return which daemon runs: C, OURS, or an empty text."""
        if self.lab.power_state(node) != "on":
            return ""
        program = self.sh(node, "readlink /proc/$(systemctl show -P MainPID heartbeat)/exe; true")
        return OURS if "python" in program else C if "/heartbeat" in program else ""

    def reset(
        self, *daemons: str, failback: str = "on", extra: str = "", groups: int = 1, interval: str = "500ms"
    ) -> None:
        """Heal all faults, kill the daemons, rewrite the files, and select each node's daemon. Start nothing."""
        self.lab.heal()
        self.vips = self.network["vips"][:groups]
        for node in NODES:
            self.lab.power_on(node)
            self.kill(node)
        for node, daemon in zip(NODES, daemons):
            peer = self.links[PEER[node]]["eth1"]["addr_info"][0]["local"]
            ha_cf = (
                f"# written by hand\nlogfile /var/log/ha-log\nkeepalive {interval}\ndeadtime {DEADTIME_S}\n"
                "initdead 10\n"
                f"ucast eth1 {peer}\nauto_failback {failback}\nnode node1 node2\ncoredumps false\n{extra}"
            )
            lines = [f"{home} IPaddr::{vip}/24/eth0 shop::{vip}\n" for home, vip in zip(NODES, self.vips)]
            self.sh(node, "cat > /etc/ha.d/ha.cf", ha_cf)
            self.sh(node, "cat > /etc/ha.d/haresources", "".join(lines))
            self.sh(node, "cd /etc/ha.d/resource.d && cat > shop && chmod 755 shop", SERVICE)
            self.write_key(node, KEY)
            self.sh(
                node,
                "rm -f /run/serves-* /run/lose-* /run/broken /var/log/ha-log; ip -4 address flush dev eth0 secondary",
            )
            self.select_daemon(node, daemon)

    def start_fresh(self, *daemons: str, **files: Any) -> None:
        """Reset the pair, start both nodes together, and wait until each has its own group."""
        self.reset(*daemons, **files)
        self.start(*NODES)
        self.wait_for_holders(*NODES[: len(self.vips)])

    def write_key(self, node: str, key: str) -> None:
        """Write authkeys without a reload of the daemon."""
        self.sh(node, "umask 077; cat > /etc/ha.d/authkeys", f"auth 1\n1 sha1 {key}\n")

    def kill(self, node: str) -> None:
        """Kill all processes of the daemon, so that it sends no shutdown message."""
        self.sh(node, "systemctl kill -s STOP heartbeat; systemctl stop --no-block heartbeat")
        self.sh(node, "systemctl kill -s KILL heartbeat; systemctl stop heartbeat")

    def select_daemon(self, node: str, daemon: str) -> None:
        """Choose the daemon of a stopped node, faster than the playbook. Ours has to be installed by a migration."""
        source, target = (UNIT, SPARE) if daemon == C else (SPARE, UNIT)
        self.sh(node, f"[ ! -e {source} ] || [ {source} -ot {target} ] || mv {source} {target}; rm -f {source}")
        self.sh(node, "systemctl daemon-reload; systemctl reset-failed; systemd-tmpfiles --create heartbeat.conf")
        self.sh(node, "chmod 755 /var/lib/heartbeat")

    def start(self, *nodes: str) -> None:
        """Start the daemons, without waiting for the cluster."""
        for node in nodes:
            self.sh(node, "systemctl start --no-block heartbeat")
        self.wait_until_ok(lambda: [f"{node} does not start" for node in nodes if not self.detect_daemon(node)])

    def stop(self, node: str) -> None:
        """Stop the daemon cleanly."""
        self.sh(node, "systemctl stop heartbeat")

    def read_status(self, node: str) -> dict[str, Any]:
        """Return the status of our daemon, or an empty dict if it does not answer."""
        return dict(json.loads(self.sh(node, "hbctl status --json; true") or "{}"))

    def read_view(self, node: str) -> tuple[str, str]:
        """Return the rscstatus of a daemon, and the state that it reports for its peer."""
        if self.detect_daemon(node) == C:
            return self.sh(node, "cl_status rscstatus; true"), self.sh(node, f"cl_status nodestatus {PEER[node]}; true")
        status = self.read_status(node)
        return (status["rscstatus"], status["peers"][0]["state"]) if "peers" in status else ("", "")

    def move_vip(self, node: str, command: str, holder: str) -> None:
        """Run an operator's command, and wait until it has moved the VIP to `holder`."""
        assert self.client.find_holders(self.vips[0]) == {PEER[holder]}
        self.sh(node, f"/usr/share/heartbeat/{command}")
        self.wait_for_holders(holder)

    def wait_for_holders(self, *holders: str) -> None:
        """Wait until the daemons have settled with each VIP on its holder, and on no other machine."""
        self.wait_until_ok(
            lambda: self._check_placement(holders) or self._check_daemons() or self._check_placement(holders)
        )

    def _check_placement(self, holders: tuple[str, ...]) -> list[str]:
        powered = [node for node in NODES if self.lab.power_state(node) == "on"]
        assert len(holders) == len(self.vips)
        for vip, holder in zip(self.vips, holders):
            if (actual := self.client.find_holders(vip)) != {holder}:
                return [f"{vip} is on {sorted(actual)}, not on {holder} alone"]
            if self.client.find_next_hop(vip) != holder:
                return [f"{holder} has not announced {vip}"]
            if (serving := [node for node in powered if self.sh(node, f"ls /run/serves-{vip}; true")]) != [holder]:
                return [f"the service of {vip} runs on {serving}, not on {holder} alone"]
        return []

    def _check_daemons(self) -> list[str]:
        running = [node for node in NODES if self.detect_daemon(node)]
        for node in running:
            rscstatus, peer = self.read_view(node)
            if rscstatus not in ("all", "local", "foreign", "none"):
                return [f"rscstatus of {node} is '{rscstatus}'"]
            if PEER[node] in running and peer != "active":
                return [f"{node} does not see its peer"]
        return []

    def wait_until_ok(self, find_problems: Callable[[], list[str]], seconds: float = 90) -> None:
        """Wait until there are no problems; fail with them and the ends of the logs."""
        end = time.monotonic() + seconds
        while problems := find_problems():
            assert time.monotonic() < end, "\n".join([*problems, self.read_logs()])
            time.sleep(0.4)

    def read_logs(self) -> str:
        """Return the ends of the logs."""
        line = (
            "hostname; tail -n 30 /var/log/ha-log; journalctl -u heartbeat -n 20 -o cat | grep -v ' heartbeat: '; true"
        )
        return "\n".join(self.sh(node, line) for node in NODES if self.lab.power_state(node) == "on")

    def run_playbook(
        self, playbook: str, *arguments: str, fails: bool = False, killed_at: tuple[str, int] = ("", 0)
    ) -> str:
        """Run a playbook of the collection; return its output. `killed_at`: a task, and at which of its starts."""
        command = [
            str(Path(sys.executable).with_name("ansible-playbook")), f"steadfast.ha.{playbook}", *arguments,
            "-i", str(self.inventory), "-i", str(ROOT / "molecule/lab/inventory"), "-e", "ansible_become=false",
        ]  # fmt: skip
        environment = {
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "build/collections"),
            **os.environ,
            "ANSIBLE_CONNECTION_PLUGINS": str(ROOT / "molecule/lab/connection"),
            "ANSIBLE_CALLBACK_PLUGINS": str(ROOT / "molecule/lab/callback"),
            # or else the name of a task is printed at its end
            "ANSIBLE_DISPLAY_SKIPPED_HOSTS": "true",
            "ANSIBLE_PIPELINING": "true",
            "ANSIBLE_FORCE_COLOR": "false",
            "PYTHONUNBUFFERED": "1",
        }
        output = ""
        (task, times) = killed_at
        with subprocess.Popen(
            command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            text=True, start_new_session=True,
        ) as process:  # fmt: skip
            for line in process.stdout or ():
                output += line
                if task and output.count(f"{task}]") == times:
                    os.killpg(process.pid, signal.SIGTERM)
                    break
        print(output)
        assert bool(process.returncode) == (fails or bool(task)), self.read_logs()
        assert not task or output.count(f"{task}]") == times
        assert KEY not in output
        return " ".join(output.split())
