# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last part of ``make soak``: two lab nodes that the role has set up, a systemd unit, and random operations."""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from random import Random
from typing import Callable

from app import RECORD_START
from live_cluster import SETTLE_TIMEOUT_S, STABLE_S
from service_judge import Instance, Overlap, StatusWatch, Violation, check_overlap, is_served, list_service_problems

from plugins.plugin_utils.lab import Lab
from plugins.plugin_utils.lab.entering import run_in

ROOT = Path(__file__).resolve().parents[2]
FILES = Path(__file__).resolve().parent / "lab"
LAB = "soak"
NODES = ("node1", "node2")
SHARED = "/srv/shared"
#: For the operations; the time to build the lab comes on top.
DURATION_S = 150
#: While /run/by-hand exists, a start is the operator's. While /run/slow-stop exists, the next stop takes 8 s.
UNIT = f"""[Unit]
StartLimitIntervalSec=0
[Service]
ExecStartPre=/bin/sh /usr/local/lib/soak-record-start
ExecStart=/bin/sleep infinity
ExecStop=/bin/sh -c 'if rm /run/slow-stop 2>/dev/null; then sleep 8; fi'
ExecStopPost=/bin/rm -f {SHARED}/%l.runs
"""
RECORD = f"""directory={SHARED} node=$(hostname -s) starter=daemon
[ -e /run/by-hand ] && starter=hand
{RECORD_START}
exit 0
"""
#: Prints the exit code of hbctl status, then a word for each fact that is true.
OBSERVE = f"""report=$(hbctl status --json); echo $?
echo "$report" | grep -q '"state": *"failed"' && echo group-failed
[ -e {SHARED}/$(hostname -s).runs ] && echo runs
systemctl -q is-active soak-app && ip -o address | grep -qF " $vip/" && echo reachable"""
BY_HAND = "touch /run/by-hand; systemctl {} soak-app; rm /run/by-hand"


class Pair:
    """The two nodes."""

    def __init__(self) -> None:
        self._lab = Lab.open(LAB)
        self._status_watch = StatusWatch()
        self._vip = self.run(NODES[0], r"grep -v '^#' /etc/ha.d/haresources | grep -oE '([0-9]+\.){3}[0-9]+'").strip()

    def run(self, node: str, command: str, stdin: str = "") -> str:
        """Run a shell command and return its output. Commands may be refused, so the exit code is ignored."""
        return run_in(self._lab.state.nodes[node].pid, ["/bin/sh", "-c", command], stdin.encode())[1].decode()

    def observe(self) -> list[Instance]:
        """Read both nodes, check rules 1 and 3, and clean up a failed group as an operator would. Raises Violation."""
        for line in self.run(NODES[0], f"cat {SHARED}/overlaps").splitlines():
            check_overlap(Overlap.parse(line))
        facts = {node: self.run(node, f"vip={self._vip}\n{OBSERVE}").split() for node in NODES}
        instances = [
            Instance(node, "runs" in words, "reachable" in words, int(words[0])) for node, words in facts.items()
        ]
        self._status_watch.observe(instances, time.monotonic())
        for node in NODES:
            if "group-failed" in facts[node] and is_served(instances):
                self.run(node, "hbctl cleanup")
        return instances

    def watch(self, seconds: float) -> None:
        """Let time pass, and check the rules meanwhile. Raises Violation."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.observe()
            time.sleep(0.1)

    def settle(self) -> str:
        """Wait until the service runs once and both statuses are 0. Return its node. Raises Violation."""
        began = last_problem_at = time.monotonic()
        while True:
            now = time.monotonic()
            instances = self.observe()
            problems = list_service_problems(instances)
            problems += [f"hbctl status on {item.node} exits {item.exit_code}" for item in instances if item.exit_code]
            if problems and now > began + SETTLE_TIMEOUT_S:
                raise Violation("\n".join(problems))
            if problems:
                last_problem_at = time.monotonic()
            elif now > last_problem_at + STABLE_S:
                return next(item.node for item in instances if item.runs)
            time.sleep(0.1)


@dataclass(frozen=True)
class Roles:
    """Which node served when the operation began."""

    holder: str
    standby: str


def _begin_slow_move(pair: Pair, roles: Roles) -> None:
    pair.run(roles.holder, "touch /run/slow-stop; hbctl standby --timeout 0.5")


def _crash_in_slow_move(pair: Pair, roles: Roles) -> None:
    _begin_slow_move(pair, roles)
    pair.run(roles.holder, KILL_DAEMON)


def _restart_daemon_with_slow_stop(pair: Pair, roles: Roles) -> None:
    pair.run(roles.holder, f"touch /run/slow-stop; {RESTART_DAEMON}")


def _stop_while_paused(pair: Pair, roles: Roles) -> None:
    pair.run(roles.standby, "hbctl pause")
    pair.run(roles.holder, "systemctl stop soak-app")
    pair.watch(5)
    if any(instance.runs for instance in pair.observe()):
        raise Violation("the service was started although monitoring is paused")
    pair.run(roles.holder, "hbctl resume")


KILL_DAEMON = "systemctl kill -s KILL --kill-whom=main heartbeat"
RESTART_DAEMON = "systemctl restart --no-block heartbeat"
OPERATIONS: dict[str, Callable[[Pair, Roles], object]] = {
    "kill-unit": lambda pair, roles: pair.run(roles.holder, "systemctl kill -s KILL soak-app"),
    "restart-unit": lambda pair, roles: pair.run(roles.holder, BY_HAND.format("restart")),
    "start-on-standby": lambda pair, roles: pair.run(roles.standby, BY_HAND.format("start")),
    "standby": lambda pair, roles: pair.run(roles.holder, "hbctl standby"),
    "takeover": lambda pair, roles: pair.run(roles.standby, "hbctl takeover"),
    "restart-holder-daemon": lambda pair, roles: pair.run(roles.holder, RESTART_DAEMON),
    "kill-holder-daemon": lambda pair, roles: pair.run(roles.holder, KILL_DAEMON),
    "kill-standby-daemon": lambda pair, roles: pair.run(roles.standby, KILL_DAEMON),
    "slow-move": _begin_slow_move,
    "crash-in-slow-move": _crash_in_slow_move,
    "restart-daemon-with-slow-stop": _restart_daemon_with_slow_stop,
    "stop-while-paused": _stop_while_paused,
}


def _run_driver(*arguments: str) -> None:
    environment = {**os.environ, "STEADFAST_LAB": LAB}
    subprocess.run([ROOT / "molecule/lab/lab", *arguments], env=environment, check=True, stdout=subprocess.DEVNULL)


def _build_lab() -> None:
    """Boot the nodes, install the unit, and run the collection's playbook. Raises CalledProcessError."""
    _run_driver("up", str(FILES / "lab.yml"))
    install = f"rm -f {SHARED}/*; cat >/usr/local/lib/soak-record-start"
    for node in Lab.open(LAB).state.nodes.values():
        run_in(node.pid, ["/bin/sh", "-c", install], RECORD.encode())
        run_in(node.pid, ["/bin/sh", "-c", "cat >/etc/systemd/system/soak-app.service"], UNIT.encode())
        run_in(node.pid, ["systemctl", "daemon-reload"])
    inventories = (ROOT / f"build/lab/{LAB}/inventory.yml", ROOT / "molecule/lab/inventory", FILES / "inventory.yml")
    environment = {
        **os.environ,
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "build/collections"),
        "ANSIBLE_CONNECTION_PLUGINS": str(ROOT / "molecule/lab/connection"),
        "ANSIBLE_PIPELINING": "1",
        "PYTHONPATH": f"{ROOT}/molecule/lab:{ROOT}",
    }
    playbook = [Path(sys.executable).with_name("ansible-playbook"), *(f"--inventory={path}" for path in inventories)]
    command = [*playbook, "steadfast.ha.heartbeat"]
    subprocess.run(command, env=environment, input="", capture_output=True, text=True, check=True)


def soak_lab(seed: int, counts: Counter[str]) -> str:
    """Play each operation once, then more until the time is over. Return what was violated, or nothing.

    ``counts`` gets the operations. After a violation the lab stays up."""
    print(f"seed {seed}: two lab nodes with a systemd unit", flush=True)
    lab_hint = f"the lab is still up: STEADFAST_LAB={LAB} molecule/lab/lab shell node1 (or: down)"
    try:
        _build_lab()
    except subprocess.CalledProcessError as error:
        return f"the lab could not be set up: {error}\n{(error.stdout or '')[-3000:]}{error.stderr or ''}\n{lab_hint}"
    rng = Random(f"lab {seed}")
    pair = Pair()
    pending = rng.sample(list(OPERATIONS), len(OPERATIONS))
    played = []
    try:
        holder = pair.settle()
        end = time.monotonic() + DURATION_S
        while pending or time.monotonic() < end:
            name = pending.pop() if pending else rng.choice(list(OPERATIONS))
            played.append(f"{name} (holder: {holder})")
            counts[name] += 1
            OPERATIONS[name](pair, Roles(holder, NODES[1 - NODES.index(holder)]))
            holder = pair.settle()
        for node in NODES:
            if "Traceback (most recent call last)" in pair.run(node, "journalctl --unit heartbeat"):
                raise Violation(f"an unexpected exception is in the journal of {node}")
    except Violation as violation:
        repeat = f"repeat it: make soak MINUTES=0 SEED={seed}"
        return f"VIOLATED in the lab: {violation}\nafter these operations: {'; '.join(played)}\n{lab_hint}\n{repeat}"
    _run_driver("down")
    return ""
