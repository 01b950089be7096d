# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of real daemons for the soak. They are supervised as by systemd, and each has its own wall clock."""

from __future__ import annotations

import os
import signal
import time
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING

from app import HEALTHY, STOP_FAULTS, App, read_overlaps
from judge import NodeState, NodeView, list_problems
from module_utils.daemon.cli.status import compute_exit_code
from module_utils.daemon.control.client import NotRunning, send_request
from netns import PLUGINS, Cluster, Node, ip
from service_judge import Instance, StatusWatch, Violation, check_overlap, is_served, list_service_problems
from setup import FILES, SERVICE, Groups, Setup, list_vips, render_haresources
from wiring import DEVICES, Cut, Wiring

if TYPE_CHECKING:
    from collections.abc import Iterator

#: The first directory has the module that gives a daemon its own clock.
PYTHONPATH = f"{Path(__file__).parent / 'clock'}{os.pathsep}{PLUGINS}"
#: A cluster has settled when it was healthy for this long. It is longer than the dead time.
STABLE_S = 1.2
#: The timeout is far longer than a cluster needs. One poll counts for at most MAX_POLL_S, so the daemons get more time
#: on a busy machine.
SETTLE_TIMEOUT_S = 120.0
MAX_POLL_S = 0.5
ANSWER_TIMEOUT_S = 100.0


@dataclass
class Member:
    """A node and its state. ``files`` is a key of FILES. ``service_group`` is the index of the service's group."""

    node: Node
    state: NodeState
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
        """Whether a stop of the service has failed, and the daemon cannot stop it now."""
        is_unstoppable = self.app.mode in STOP_FAULTS or self.state is NodeState.DOWN
        return is_unstoppable and self.app.stop_failed.exists()

    @property
    def name(self) -> str:
        """n1, n2, …"""
        return self.node.node_name


class LiveCluster:
    """The running cluster of a setup."""

    def __init__(self, directory: Path, setup: Setup) -> None:
        self.setup = setup
        self.network = Cluster(directory, len(setup.nodes))
        self.members = [
            Member(node, NodeState.DOWN, App(directory, node.node_name), setup) for node in self.network.nodes
        ]
        self.wiring = Wiring(self.network, setup)
        #: Has nothing been done since the cluster settled?
        self.settled = False
        self._status_watch = StatusWatch()
        self._overlaps = 0
        self.network.client.ip("address", "add", "192.168.50.9/24", "dev", "eth0")
        self.network.second_network()
        for number, member in enumerate(self.members, start=1):
            member.node.ip("address", "add", f"10.77.0.5{number}/24", "dev", "eth0")
            member.node.script(f"resource.d/{SERVICE}", member.app.script)
            self.set_clock(member, 0)

    def close(self) -> None:
        """Remove everything but the logs."""
        for member in self.members:
            self._kill_processes(member)
        self.network.close()

    # --- daemons ------------------------------------------------------------------------------------------

    def start(self, member: Member) -> None:
        """Start the daemon, with the files that the node has to have now."""
        if member.node.process is None or member.node.process.poll() is not None:
            self.wiring.heal(member.name, Cut.POWER, *DEVICES)
            member.app.stop_failed.unlink(missing_ok=True)
            self.write_files(member)
            member.node.start({"PYTHONPATH": PYTHONPATH, "SOAK_CLOCK": str(self._get_clock_file(member))})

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
        """Send a signal to the daemon, as soon as it blocks or handles SIGHUP."""
        process = member.node.process
        while process is not None and process.poll() is None:
            masks = Path(f"/proc/{process.pid}/status").read_text(encoding="ascii").splitlines()
            if any(int(line.split()[1], 16) >> (signal.SIGHUP - 1) & 1 for line in masks if line[:6] in _MASKS):
                member.node.signal(number)
                return
            time.sleep(0.01)

    def send_command(self, member: Member, **request: str) -> None:
        """Send an operator's command. A refusal is fine. Raises Violation if there is no answer."""
        try:
            send_request(dict(request), str(member.node.runtime), ANSWER_TIMEOUT_S)
        except NotRunning:
            pass  # the daemon is starting or has just exited
        except TimeoutError:
            raise Violation(f"{member.name} did not answer {request} within {ANSWER_TIMEOUT_S:.0f} s") from None

    def set_clock(self, member: Member, seconds: int) -> None:
        """Set the offset of the node's wall clock."""
        temporary = self._get_clock_file(member).with_suffix(".new")
        temporary.write_text(str(seconds))
        temporary.replace(self._get_clock_file(member))

    def _get_clock_file(self, member: Member) -> Path:
        return self.network.directory / f"{member.name}.clock"

    # --- files --------------------------------------------------------------------------------------------

    def write_files(self, member: Member) -> None:
        """Write the node's three files. A node outside the cluster is listed only in its own files."""
        inside = [other.name for other in self.members if other.state is not NodeState.OUTSIDE or other is member]
        groups = tuple(
            group if group.preferred in inside else replace(group, preferred=inside[0]) for group in member.groups
        )
        member.node.configure(self.setup.render_ha_cf(tuple(inside)), render_haresources(groups))

    def reload(self, member: Member, files: str | None = None) -> None:
        """Give a node files (a name of FILES; None: as they are), and let a running daemon read them."""
        member.files = files or member.files
        self.write_files(member)
        self.send_command(member, command="reload")

    # --- addresses ----------------------------------------------------------------------------------------

    def list_own_addresses(self, member: Member) -> list[tuple[str, str]]:
        """Return (interface, ADDRESS/PREFIX) of the node's fixed addresses."""
        number = member.name[1:]
        eth0 = [f"10.77.0.{number}/24", f"10.77.0.5{number}/24", f"fd77::{number}/64"]
        return [*(("eth0", address) for address in eth0), ("eth1", f"10.78.0.{number}/24")]

    def restore_own_addresses(self, member: Member) -> None:
        """Add the fixed addresses that are missing, as a boot or a network restart does."""
        present = self.read_addresses(member)
        for device, address in self.list_own_addresses(member):
            if (device, address) not in present:
                member.node.ip("address", "add", address, "dev", device, *(["nodad"] if ":" in address else []))

    def read_addresses(self, member: Member) -> frozenset[tuple[str, str]]:
        """Return (interface, ADDRESS/PREFIX) of all configured addresses."""
        lines = (line.split() for line in member.node.ip("-o", "address", "show").splitlines())
        return frozenset((words[1], words[3]) for words in lines)

    def recreate_interface(self, member: Member, seconds: float) -> None:
        """Delete eth0, and create a new eth0 after this time."""
        number = int(member.name[1:])
        self.network.switch.ip("link", "del", f"p{number}eth0")
        self.watch(seconds)
        self.network.plug(member.node, number)
        self.restore_own_addresses(member)

    # --- checks -------------------------------------------------------------------------------------------

    def watch(self, seconds: float) -> None:
        """Let time pass, and check the service meanwhile. Raises Violation."""
        end = time.monotonic() + seconds
        while self.setup.has_service and end - time.monotonic() > MAX_POLL_S:
            self._observe()
            time.sleep(0.2)
        time.sleep(max(0.0, end - time.monotonic()))

    def find_server(self) -> Member | None:
        """Return the node on which clients reach the service."""
        servers = (
            item for item in self.members if item.app.runs.exists() and self._is_reachable(item, self._read_view(item))
        )
        return next(servers, None)

    def settle(self) -> tuple[float, str]:
        """Wait until the cluster stays healthy.

        Return the seconds until then, and the last problem. Raises Violation.
        """
        began = time.monotonic()
        healthy_since: float | None = None
        last_problem = ""
        now = began
        waited = 0.0
        while True:
            views, instances = self._observe()
            problems = list_problems(views) + list_service_problems(instances, self.wiring.list_partitioned())
            self._clean_up(views, instances)
            before = now
            now = time.monotonic()
            waited += min(now - before, MAX_POLL_S)
            if problems:
                healthy_since = None
                last_problem = problems[0]
            elif healthy_since is None:
                healthy_since = now
            elif now - healthy_since >= STABLE_S:
                break
            if waited > SETTLE_TIMEOUT_S and problems:
                raise Violation("\n".join(problems))
            time.sleep(0.2)
        self.wiring.forget_healed()
        self.settled = True
        if not any(view.stop_failed for view in views):
            for vip in self._find_unreachable_vips():
                raise Violation(f"the client does not reach {vip}, which a node has")
        return healthy_since - began, last_problem

    def _observe(self) -> tuple[list[NodeView], list[Instance]]:
        """Read the state of all nodes, and check what has to hold at any moment. Raises Violation."""
        views = [self._read_view(member) for member in self.members]
        if not self.setup.has_service:
            return views, []
        for overlap in read_overlaps(self.network.directory)[self._overlaps :]:
            check_overlap(overlap, self.wiring.list_partitioned(overlap.at))
            self._overlaps += 1
        instances = [
            Instance(
                member.name,
                member.app.runs.exists(),
                self._is_reachable(member, view),
                compute_exit_code(view.status) if view.status else None,
                can_serve=member.state is NodeState.UP and member.app.mode in HEALTHY,
                stop_failed=view.stop_failed,
            )
            for member, view in zip(self.members, views)
        ]
        self._status_watch.observe(instances, time.monotonic())
        return views, instances

    def _is_reachable(self, member: Member, view: NodeView) -> bool:
        # Without heartbeats on the network of the VIPs, no node can notice that the switch forwards nothing there.
        cuts = [cut for cut in Cut if cut is not Cut.BLOCKED or "eth0" in self.setup.links]
        vips = list_vips((self.setup.groups[member.service_group],))
        return (
            all(map(view.has_vip, vips)) and not member.firewall and not self.wiring.is_cut(member.name, "eth0", *cuts)
        )

    def _clean_up(self, views: list[NodeView], instances: list[Instance]) -> None:
        """Run ``hbctl cleanup`` where a group has failed and the script works, as the status asks the operator to.

        Not while another node could serve: the cluster has to do that by itself."""
        candidates = [(member, view) for member, view, item in zip(self.members, views, instances) if item.can_serve]
        failed = [
            member for member, view in candidates if any(g["state"] == "failed" for g in view.status.get("groups", ()))
        ]
        if is_served(instances) or len(failed) == len(candidates):
            for member in failed:
                self.send_command(member, command="cleanup")

    def _read_view(self, member: Member) -> NodeView:
        process = member.node.process
        ended = ""
        if member.state is NodeState.UP and process is not None and process.poll() is not None:
            ended = f"exit code {process.returncode}"
        configured = frozenset(self.list_own_addresses(member))
        vips = list_vips(member.groups) | self.setup.cable_vips
        status = member.node.status() if member.state is NodeState.UP and not member.frozen else {}
        is_faulty = member.app.mode not in HEALTHY
        present = self.read_addresses(member)
        return NodeView(
            member.name, member.state, configured, present, vips, status, ended, is_faulty, member.stop_failed
        )

    def _find_unreachable_vips(self) -> Iterator[str]:
        up = [member for member in self.members if member.state is NodeState.UP]
        for vip in sorted(frozenset.intersection(*(list_vips(member.groups) for member in up))):
            command = ["ping", "-c", "1", "-W", "1", vip]
            if all(self.network.client.run(*command).returncode != 0 for _attempt in range(10)):
                yield vip

    def list_nodes_with_traceback(self) -> list[str]:
        """Return the nodes whose daemon has logged an unexpected exception."""
        return [member.name for member in self.members if "Traceback (most recent call last)" in member.node.log()]


_MASKS = ("SigBlk", "SigCgt")
