# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A live cluster to play operations on: real daemons, supervised as systemd does it, with a wall clock of their own."""

from __future__ import annotations

import os
import signal
import time
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING

from app import HEALTHY, STOP_FAULTS, App, read_overlaps
from judge import Stage, View, problems
from netns import MODULE_UTILS, Cluster, Node, ip
from service_judge import Instance, StatusWatch, Violated, check_overlap, is_served, list_service_problems
from setup import FILES, SERVICE, Groups, Setup, addresses, haresources
from wiring import DEVICES, Cut, Wiring

from daemon.cli.status import judge
from daemon.control.client import NotRunning, ask

if TYPE_CHECKING:
    from collections.abc import Iterator

#: The first folder has the module that gives a daemon its own clock.
PYTHONPATH = f"{Path(__file__).parent / 'clock'}{os.pathsep}{MODULE_UTILS}"
#: A cluster has settled when all was well for so long, more than a dead time.
CALM_S = 1.2
#: Far more than a cluster ever needs. A look counts for no more than the second value: when others keep the processor
#: busy, we look less often, and the daemons get more time, too.
PATIENCE_S, LOOK_S = 120.0, 0.5
ANSWER_S = 100.0


@dataclass
class Member:
    """A node, what has been made of it, and which files it has: a name of FILES, and the group with the service."""

    node: Node
    stage: Stage
    app: App
    setup: Setup
    files: str = "same"
    service_group: int = 0
    frozen: bool = False
    firewall: bool = False

    @property
    def groups(self) -> Groups:
        """The lines of its haresources."""
        return FILES[self.files](self.setup.place_service(self.service_group))

    @property
    def stop_failed(self) -> bool:
        """Has a stop of the service failed, and can no daemon stop it now?"""
        is_unstoppable = self.app.mode in STOP_FAULTS or self.stage is Stage.DOWN
        return is_unstoppable and self.app.stop_failed.exists()

    @property
    def name(self) -> str:
        """n1, n2, …"""
        return self.node.node_name


class Estate:
    """The cluster of a setup. ``outside``: the last node is added later."""

    def __init__(self, directory: Path, setup: Setup) -> None:
        self.setup = setup
        self.cluster = Cluster(directory, len(setup.nodes))
        self.members = [Member(node, Stage.DOWN, App(directory, node.node_name), setup) for node in self.cluster.nodes]
        self.wiring = Wiring(self.cluster, setup)
        #: Has nothing been done since the cluster settled?
        self.settled = False
        self._status_watch = StatusWatch()
        self._overlaps = 0
        self.cluster.client.ip("address", "add", "192.168.50.9/24", "dev", "eth0")
        self.cluster.second_network()
        for number, member in enumerate(self.members, start=1):
            member.node.ip("address", "add", f"10.77.0.5{number}/24", "dev", "eth0")
            member.node.script(f"resource.d/{SERVICE}", member.app.script)
            self.set_clock(member, 0)

    def close(self) -> None:
        """Remove everything but the logs."""
        for member in self.members:
            self._kill_processes(member)
        self.cluster.close()

    # --- daemons ------------------------------------------------------------------------------------------

    def start(self, member: Member) -> None:
        """Start the daemon, with the files that the node has to have now."""
        if member.node.process is None or member.node.process.poll() is not None:
            self.wiring.heal(member.name, Cut.POWER, *DEVICES)
            member.app.stop_failed.unlink(missing_ok=True)
            self.write_files(member)
            member.node.start({"PYTHONPATH": PYTHONPATH, "SOAK_CLOCK": str(self._clock(member))})

    def power_off(self, member: Member) -> None:
        """End the daemon, its scripts and the service. The machine is silent until the daemon is started."""
        member.node.kill()
        self._kill_processes(member)
        member.app.kill()
        member.app.stop_failed.unlink(missing_ok=True)
        self.wiring.cut(member.name, Cut.POWER, *DEVICES)

    def _kill_processes(self, member: Member) -> None:
        for _attempt in range(10):
            pids = ip("netns", "pids", member.node.name).split()
            if not pids:
                return
            for pid in pids:
                with suppress(ProcessLookupError):
                    os.kill(int(pid), signal.SIGKILL)

    def signal(self, member: Member, number: int) -> None:
        """Signal the daemon, as soon as it has come so far that a supervisor would."""
        process = member.node.process
        while process is not None and process.poll() is None:
            masks = Path(f"/proc/{process.pid}/status").read_text(encoding="ascii").splitlines()
            if any(int(line.split()[1], 16) >> (signal.SIGHUP - 1) & 1 for line in masks if line[:6] in _MASKS):
                member.node.signal(number)
                return
            time.sleep(0.01)

    def ask(self, member: Member, **request: str) -> None:
        """An operator's command. It may be refused, but it has to be answered."""
        try:
            ask(dict(request), str(member.node.runtime), ANSWER_S)
        except NotRunning:
            pass  # still starting, or just ended: the operator is told so
        except TimeoutError:
            raise Violated(f"{member.name} did not answer {request} within {ANSWER_S:.0f} s") from None

    def set_clock(self, member: Member, seconds: int) -> None:
        """The node's wall clock is wrong by so much from now on."""
        fresh = self._clock(member).with_suffix(".new")
        fresh.write_text(str(seconds))
        fresh.replace(self._clock(member))

    def _clock(self, member: Member) -> Path:
        return self.cluster.directory / f"{member.name}.clock"

    # --- files --------------------------------------------------------------------------------------------

    def write_files(self, member: Member) -> None:
        """The three files; who is outside is in nobody's but its own."""
        inside = [other.name for other in self.members if other.stage is not Stage.OUTSIDE or other is member]
        groups = tuple(
            group if group.preferred in inside else replace(group, preferred=inside[0]) for group in member.groups
        )
        member.node.configure(self.setup.ha_cf(tuple(inside)), haresources(groups))

    def reload(self, member: Member, files: str | None = None) -> None:
        """Give a node files (a name of FILES; None: as they are), and let a running daemon read them."""
        member.files = files or member.files
        self.write_files(member)
        self.ask(member, command="reload")

    # --- addresses ----------------------------------------------------------------------------------------

    def own(self, member: Member) -> list[tuple[str, str]]:
        """(interface, ADDRESS/PREFIX) of what belongs to the node itself."""
        number = member.name[1:]
        eth0 = [f"10.77.0.{number}/24", f"10.77.0.5{number}/24", f"fd77::{number}/64"]
        return [*(("eth0", address) for address in eth0), ("eth1", f"10.78.0.{number}/24")]

    def restore_own(self, member: Member) -> None:
        """What a boot or a restart of the network does."""
        present = self.present(member)
        for device, address in self.own(member):
            if (device, address) not in present:
                member.node.ip("address", "add", address, "dev", device, *(["nodad"] if ":" in address else []))

    def present(self, member: Member) -> frozenset[tuple[str, str]]:
        """(interface, ADDRESS/PREFIX) of everything that is configured."""
        lines = (line.split() for line in member.node.ip("-o", "address", "show").splitlines())
        return frozenset((words[1], words[3]) for words in lines)

    def make_interface_anew(self, member: Member, seconds: float) -> None:
        """eth0 vanishes, and another one comes under its name."""
        number = int(member.name[1:])
        self.cluster.switch.ip("link", "del", f"p{number}eth0")
        self.watch(seconds)
        self.cluster.plug(member.node, number)
        self.restore_own(member)

    # --- judgement ----------------------------------------------------------------------------------------

    def watch(self, seconds: float) -> None:
        """Let time pass, and check the service meanwhile. Raises Violated."""
        end = time.monotonic() + seconds
        while self.setup.has_service and end - time.monotonic() > LOOK_S:
            self._observe()
            time.sleep(0.2)
        time.sleep(max(0.0, end - time.monotonic()))

    def find_server(self) -> Member | None:
        """The node on which clients reach the service."""
        servers = (
            item for item in self.members if item.app.runs.exists() and self._is_reachable(item, self._view(item))
        )
        return next(servers, None)

    def settle(self) -> tuple[float, str]:
        """Wait until all is well and stays so; returns how long that took (s), and what came last. Raises Violated."""
        began = time.monotonic()
        well_since: float | None = None
        last = ""
        now, waited = began, 0.0
        while True:
            views, instances = self._observe()
            found = problems(views) + list_service_problems(instances, self.wiring.list_apart())
            self._clean_up(views, instances)
            before, now = now, time.monotonic()
            waited += min(now - before, LOOK_S)
            if found:
                well_since, last = None, found[0]
            elif well_since is None:
                well_since = now
            elif now - well_since >= CALM_S:
                break
            if waited > PATIENCE_S and found:
                raise Violated("\n".join(found))
            time.sleep(0.2)
        self.wiring.forget_healed()
        self.settled = True
        for vip in () if any(view.stop_failed for view in views) else self._unreachable():
            raise Violated(f"the client does not reach {vip}, which a node has")
        return well_since - began, last

    def _observe(self) -> tuple[list[View], list[Instance]]:
        """Read the state of all nodes, and check what has to hold at any moment. Raises Violated."""
        views = [self._view(member) for member in self.members]
        if not self.setup.has_service:
            return views, []
        for overlap in read_overlaps(self.cluster.directory)[self._overlaps :]:
            check_overlap(overlap, self.wiring.list_apart(overlap.at))
            self._overlaps += 1
        instances = [
            Instance(
                member.name,
                member.app.runs.exists(),
                self._is_reachable(member, view),
                judge(view.status) if view.status else None,
                can_serve=member.stage is Stage.UP and member.app.mode in HEALTHY,
                stop_failed=view.stop_failed,
            )
            for member, view in zip(self.members, views)
        ]
        self._status_watch.observe(instances, time.monotonic())
        return views, instances

    def _is_reachable(self, member: Member, view: View) -> bool:
        # Without heartbeats on the network of the VIPs, no node can notice that the switch forwards nothing there.
        cuts = [cut for cut in Cut if cut is not Cut.BLOCKED or "eth0" in self.setup.links]
        vips = addresses((self.setup.groups[member.service_group],))
        return all(map(view.has, vips)) and not member.firewall and not self.wiring.is_cut(member.name, "eth0", *cuts)

    def _clean_up(self, views: list[View], instances: list[Instance]) -> None:
        """Run ``hbctl cleanup`` where a group has failed and the script works, as the status asks the operator to.

        Not while another node could serve: the cluster has to do that by itself."""
        able = [(member, view) for member, view, item in zip(self.members, views, instances) if item.can_serve]
        failed = [member for member, view in able if any(g["state"] == "failed" for g in view.status.get("groups", ()))]
        if is_served(instances) or len(failed) == len(able):
            for member in failed:
                self.ask(member, command="cleanup")

    def _view(self, member: Member) -> View:
        process = member.node.process
        ended = ""
        if member.stage is Stage.UP and process is not None and process.poll() is not None:
            ended = f"exit code {process.returncode}"
        own, vips = frozenset(self.own(member)), addresses(member.groups) | self.setup.cable_vips
        status = member.node.status() if member.stage is Stage.UP and not member.frozen else {}
        is_faulty = member.app.mode not in HEALTHY
        present = self.present(member)
        return View(member.name, member.stage, own, present, vips, status, ended, is_faulty, member.stop_failed)

    def _unreachable(self) -> Iterator[str]:
        up = [member for member in self.members if member.stage is Stage.UP]
        for vip in sorted(frozenset.intersection(*(addresses(member.groups) for member in up))):
            command = ["ping", "-c", "1", "-W", "1", vip]
            if all(self.cluster.client.run(*command).returncode != 0 for _attempt in range(10)):
                yield vip

    def tracebacks(self) -> list[str]:
        """Nodes whose daemon has logged an exception that nobody expected."""
        return [member.name for member in self.members if "Traceback (most recent call last)" in member.node.log()]


_MASKS = ("SigBlk", "SigCgt")
