# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a soak does to a cluster: a table of operations, and lists of them that a seed repeats exactly."""

from __future__ import annotations

import signal
import time
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Callable

from app import HEALTHY, Mode
from judge import NodeState
from live_cluster import LiveCluster, Member
from module_utils.daemon.control.client import NotRunning, send_request
from service_judge import Violation
from setup import FILES, list_vips
from wiring import DEVICES, Cut

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence
    from random import Random

UP, DOWN, CRASHED, UNPLUGGED, OUTSIDE = NodeState
DROP_ALL = "chain input { type filter hook input priority 0; policy drop; iif lo accept; }"


@dataclass(frozen=True)
class Operation:
    """``at_once``: the next one follows without waiting until the cluster has settled."""

    kind: str
    node: str
    value: str = ""
    at_once: bool = False

    def __str__(self) -> str:
        return " ".join(filter(None, [self.kind, self.node, self.value, "&" if self.at_once else ""]))

    @classmethod
    def parse(cls, line: str) -> Operation:
        """Parse the format that ``str`` writes. Raises ValueError."""
        kind, node, value, *_rest = [*line.replace("&", " ").split(), "", "", ""]
        if kind not in KINDS or not node:
            raise ValueError(
                f"not an operation: {line!r}. Expected: KIND NODE [VALUE] [&], KIND one of {', '.join(KINDS)}"
            )
        return cls(kind, node, value, line.rstrip().endswith("&"))


@dataclass(frozen=True)
class Kind:
    """A type of operation. ``needs``: the node states that allow it. ``leaves``: the next state, if it changes.

    ``service``: only for clusters with a service (True), or without one (False).
    """

    play: Callable[[LiveCluster, Member, str], None]
    values: Sequence[str] = ("",)
    needs: Collection[NodeState] = (UP,)
    leaves: NodeState | None = None
    weight: int = 2
    service: bool | None = None


def _wait(cluster: LiveCluster, milliseconds: str) -> None:
    cluster.watch(int(milliseconds) / 1000)


def _stop_daemon(cluster: LiveCluster, member: Member, value: str) -> None:
    cluster.signal(member, signal.Signals[f"SIG{value}"])
    member.node.wait(90)


def _kill_daemon(_cluster: LiveCluster, member: Member, _value: str) -> None:
    member.node.kill()


def _crash_daemon(cluster: LiveCluster, member: Member, value: str) -> None:
    """Kill the daemon, and start it again after ``value`` ms. The machine keeps running."""
    member.node.kill()
    _wait(cluster, value)
    cluster.start(member)


def _restart_daemon(cluster: LiveCluster, member: Member, _value: str) -> None:
    _stop_daemon(cluster, member, "TERM")
    cluster.start(member)


def _power_off(cluster: LiveCluster, member: Member, _value: str) -> None:
    cluster.power_off(member)
    _reset_addresses(cluster, member)  # as the boot will, before the daemon is started


def _reset_addresses(cluster: LiveCluster, member: Member) -> None:
    for device in DEVICES:
        _flush_addresses(member, device)
    cluster.restore_own_addresses(member)


def _start_daemon(cluster: LiveCluster, member: Member, _value: str) -> None:
    cluster.start(member)


def _start_early(cluster: LiveCluster, member: Member, value: str) -> None:
    """Start the daemon before the node has its address. Restart it if it exits, as systemd would."""
    with cluster.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        _flush_addresses(member)
        cluster.start(member)
        _wait(cluster, value)
        cluster.restore_own_addresses(member)
    for _attempt in range(60):
        if member.node.active():
            return
        cluster.start(member)
        time.sleep(0.5)


def _signal_daemon(cluster: LiveCluster, member: Member, value: str) -> None:
    cluster.signal(member, signal.Signals[f"SIG{value}"])


def _pause_daemon(cluster: LiveCluster, member: Member, value: str) -> None:
    """Freeze the daemon for ``value`` ms. Its machine still answers."""
    member.node.signal(signal.SIGSTOP)
    member.frozen = True
    _wait(cluster, value)
    member.frozen = False
    member.node.signal(signal.SIGCONT)


def _pause_machine(cluster: LiveCluster, member: Member, value: str) -> None:
    with cluster.wiring.interrupt(member.name, Cut.BLOCKED, *DEVICES):
        _pause_daemon(cluster, member, value)


def _isolate_node(cluster: LiveCluster, member: Member, value: str) -> None:
    with cluster.wiring.interrupt(member.name, Cut.BLOCKED, *DEVICES):
        _wait(cluster, value)


def _block_vip_network(cluster: LiveCluster, member: Member, value: str) -> None:
    """Drop all frames on the network of the VIPs for ``value`` ms. The carrier stays."""
    with cluster.wiring.interrupt(member.name, Cut.BLOCKED, "eth0"):
        _wait(cluster, value)


def _drop_all_input(cluster: LiveCluster, member: Member, value: str) -> None:
    """Drop all input for ``value`` ms. On a standby node, this must not move the service."""
    is_stable = cluster.settled and all(other.app.mode in HEALTHY for other in cluster.members)
    server = cluster.find_server() if is_stable else None
    member.node.nft(DROP_ALL)
    member.firewall = True
    _wait(cluster, value)
    if server is not None and server is not member and cluster.find_server() is not server:
        raise Violation(f"a firewall on the standby {member.name} took the service from {server.name}")
    member.node.nft("")
    member.firewall = False


def _unplug(cluster: LiveCluster, member: Member, _value: str) -> None:
    cluster.wiring.cut(member.name, Cut.UNPLUGGED, "eth0")


def _plug(cluster: LiveCluster, member: Member, _value: str) -> None:
    cluster.wiring.heal(member.name, Cut.UNPLUGGED, "eth0")


def _flap_link(cluster: LiveCluster, member: Member, value: str) -> None:
    for _time in range(6):
        with cluster.wiring.interrupt(member.name, Cut.UNPLUGGED, "eth0"):
            _wait(cluster, value)
        _wait(cluster, value)


def _unplug_heartbeat_cable(cluster: LiveCluster, member: Member, value: str) -> None:
    """Unplug eth1 for ``value`` ms. Clients do not need it."""
    with cluster.wiring.interrupt(member.name, Cut.UNPLUGGED, "eth1"):
        _wait(cluster, value)


def _flush_addresses(member: Member, device: str = "eth0") -> None:
    """Remove all addresses of an interface. Retry: iproute2 fails if the daemon removes one at the same time."""
    for _attempt in range(10):
        if member.node.run("ip", "address", "flush", "dev", device, "scope", "global").returncode == 0:
            return


def _restart_network(cluster: LiveCluster, member: Member, value: str) -> None:
    """Remove all addresses, and restore the fixed ones after ``value`` ms. A VIP may be back first."""
    with cluster.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        _flush_addresses(member)
        _wait(cluster, value)
        cluster.restore_own_addresses(member)


def _restart_interface(cluster: LiveCluster, member: Member, value: str) -> None:
    """Take eth0 down for ``value`` ms. This removes its IPv6 addresses."""
    with cluster.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        member.node.ip("link", "set", "eth0", "down")
        _wait(cluster, value)
        member.node.ip("link", "set", "eth0", "up")
        cluster.restore_own_addresses(member)


def _recreate_interface(cluster: LiveCluster, member: Member, value: str) -> None:
    with cluster.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        cluster.recreate_interface(member, int(value) / 1000)


def _find_first_vip(member: Member) -> tuple[str, str, str]:
    """Return device and address of the node's first VIP, and its ADDRESS/PREFIX if it is configured."""
    vip = min(list_vips(member.groups))
    line = next(
        (line.split() for line in member.node.ip("-o", "address", "show").splitlines() if f" {vip}/" in line), []
    )
    return "eth0", vip, line[3] if line else ""


def _add_vip_by_hand(cluster: LiveCluster, member: Member, value: str) -> None:
    """Add a VIP without the daemon, and remove it after ``value`` ms."""
    device, vip, present = _find_first_vip(member)
    if present:
        return
    address = f"{vip}/64" if ":" in vip else f"{vip}/24"
    member.node.run("ip", "address", "add", address, "dev", device, *(["nodad"] if ":" in vip else []))
    _wait(cluster, value)
    member.node.run("ip", "address", "del", address, "dev", device)


def _remove_vip_by_hand(cluster: LiveCluster, member: Member, _value: str) -> None:
    """Remove a VIP without the daemon. Restore fixed addresses that the kernel removes with a primary one."""
    device, _vip, present = _find_first_vip(member)
    if present:
        member.node.run("ip", "address", "del", present, "dev", device)
        cluster.restore_own_addresses(member)


def _set_clock(cluster: LiveCluster, member: Member, value: str) -> None:
    cluster.set_clock(member, int(value))


def _request_standby(cluster: LiveCluster, member: Member, value: str) -> None:
    cluster.send_command(member, command="standby", scope=value)


def _request_takeover(cluster: LiveCluster, member: Member, value: str) -> None:
    cluster.send_command(member, command="takeover", scope=value)


def _change_files(cluster: LiveCluster, member: Member, value: str) -> None:
    cluster.reload(member, value)


def _change_all_files(cluster: LiveCluster, member: Member, value: str) -> None:
    """Change the files of all nodes in turn, this node first."""
    for other in sorted(cluster.members, key=lambda other: other is not member):
        cluster.reload(other, value)


def _add_node(cluster: LiveCluster, member: Member, value: str) -> None:
    """Add a node to the cluster. It starts after ``value`` other nodes have reloaded their files."""
    member.state = UP
    others = [other for other in cluster.members if other is not member]
    for position, other in enumerate(others):
        if position == int(value):
            cluster.start(member)
        cluster.reload(other)
    cluster.start(member)


def _remove_node(cluster: LiveCluster, member: Member, _value: str) -> None:
    _stop_daemon(cluster, member, "TERM")
    if member.app.stop_failed.exists():  # the daemon has reported it, so the operator stops the machine
        _power_off(cluster, member, "")
    member.state = OUTSIDE
    for other in cluster.members:
        if other is not member:
            cluster.reload(other)


def _set_script_mode(cluster: LiveCluster, member: Member, value: str) -> None:
    """Set the behaviour of the service's script. After a repair, run ``hbctl cleanup``."""
    was_faulty = member.app.mode not in HEALTHY
    member.app.set_mode(Mode(value))
    if was_faulty and member.app.mode in HEALTHY and member.state in (UP, UNPLUGGED):
        member.app.stop_failed.unlink(missing_ok=True)
        cluster.send_command(member, command="cleanup")


def _kill_service(cluster: LiveCluster, member: Member, _value: str) -> None:
    """Kill the service on the node that serves, or else on this node."""
    (cluster.find_server() or member).app.kill()


def _start_by_hand(cluster: LiveCluster, member: Member, _value: str) -> None:
    """Start the service without the daemon. Only a status call finds it, so repair that call and wait."""
    if member.app.mode is Mode.STATUS_HANGS:
        _set_script_mode(cluster, member, Mode.WORKS.value)
    member.app.start_by_hand()
    cluster.settle()


def _move_service(cluster: LiveCluster, member: Member, value: str) -> None:
    """Move the service to the next group in all files, this node first. Wait ``value`` ms between nodes."""
    index = (member.service_group + 1) % len(cluster.setup.groups)
    for other in sorted(cluster.members, key=lambda other: other is not member):
        other.service_group = index
        cluster.reload(other)
        _wait(cluster, value)


def _rename_group(cluster: LiveCluster, member: Member, _value: str) -> None:
    """Add or remove a leading address of the first group. That changes the group's key."""
    _change_all_files(cluster, member, "same" if member.files == "more" else "more")


def _interrupt_hand_over(cluster: LiveCluster, member: Member, value: str) -> None:
    """Start a hand-over. While the service stops, apply the operation ``value`` to ``member``."""
    server = cluster.find_server() or member
    server.app.delay.touch()
    with suppress(NotRunning, TimeoutError):  # the answer comes only after the move
        send_request({"command": "standby", "scope": "all"}, str(server.node.runtime), 0.2)
    for _attempt in range(40):
        if server.app.delay.exists():
            time.sleep(0.05)
    server.app.delay.unlink(missing_ok=True)
    kind, _colon, argument = value.partition(":")
    KINDS[kind].play(cluster, member, argument)


INTERRUPTIONS = (
    "crash:50",
    "crash:4000",
    "restart",
    "pause:4000",
    "rename-group",
    "move-service:0",
    "move-service:900",
)
DURATIONS_MS = ("50", "400", "900", "1500", "4000")
SCOPES = ("all", "local", "foreign", "failback")
KINDS: dict[str, Kind] = {
    "stop": Kind(_stop_daemon, ("TERM", "TERM", "INT"), leaves=DOWN),
    "kill": Kind(_kill_daemon, leaves=CRASHED, service=False),
    "crash": Kind(_crash_daemon, DURATIONS_MS),
    "restart": Kind(_restart_daemon, weight=1),
    "power-off": Kind(_power_off, leaves=DOWN),
    "start": Kind(_start_daemon, needs=(DOWN, CRASHED), leaves=UP, weight=10),
    "start-early": Kind(_start_early, DURATIONS_MS, needs=(DOWN, CRASHED), leaves=UP),
    "signal": Kind(_signal_daemon, ("HUP", "HUP", "USR1", "USR2")),
    "pause": Kind(_pause_daemon, DURATIONS_MS, weight=3),
    "pause-machine": Kind(_pause_machine, DURATIONS_MS[2:], weight=1),
    "partition": Kind(_isolate_node, DURATIONS_MS[2:], weight=1),
    "block": Kind(_block_vip_network, DURATIONS_MS[2:], weight=1),
    "firewall": Kind(_drop_all_input, DURATIONS_MS[2:]),
    "unplug": Kind(_unplug, leaves=UNPLUGGED),
    "plug": Kind(_plug, needs=(UNPLUGGED,), leaves=UP, weight=10),
    "flap": Kind(_flap_link, ("30", "300", "700"), weight=1),
    "heartbeat-cable": Kind(_unplug_heartbeat_cable, DURATIONS_MS),
    "network-restart": Kind(_restart_network, DURATIONS_MS, weight=3),
    "interface-restart": Kind(_restart_interface, DURATIONS_MS),
    "interface-recreate": Kind(_recreate_interface, DURATIONS_MS, weight=1),
    "vip-by-hand": Kind(_add_vip_by_hand, DURATIONS_MS),
    "vip-removed": Kind(_remove_vip_by_hand),
    "clock": Kind(_set_clock, ("0", "-3600", "86400", "-34560000", "34560000"), needs=(UP, DOWN, CRASHED)),
    "standby": Kind(_request_standby, SCOPES, weight=4),
    "takeover": Kind(_request_takeover, SCOPES, weight=4),
    "files": Kind(_change_files, tuple(FILES)),
    "all-files": Kind(_change_all_files, tuple(FILES)),
    "add-node": Kind(_add_node, ("0", "1", "9"), needs=(OUTSIDE,), leaves=UP, weight=10),
    "remove-node": Kind(_remove_node, leaves=OUTSIDE, weight=1),
    "script": Kind(
        _set_script_mode, tuple(mode.value for mode in Mode), needs=tuple(NodeState), weight=12, service=True
    ),
    "kill-service": Kind(_kill_service, weight=6, service=True),
    "start-by-hand": Kind(_start_by_hand, weight=4, service=True),
    "move-service": Kind(_move_service, ("0", "400", "1500"), service=True),
    "rename-group": Kind(_rename_group, weight=1, service=True),
    "interrupt-hand-over": Kind(_interrupt_hand_over, INTERRUPTIONS, weight=12, service=True),
}


def draw_operations(
    rng: Random, nodes: Sequence[str], count: int, without: Collection[str] = (), *, service: bool = False
) -> list[Operation]:
    """Return a random valid sequence of operations. One node is always up, and all are up at the end."""
    states = dict.fromkeys(nodes, UP)
    kinds = [kind for kind in KINDS if kind not in without and KINDS[kind].service in (None, service)]
    faulty: list[str] = []
    operations: list[Operation] = []
    while len(operations) < count:
        kind = rng.choices(kinds, [KINDS[name].weight for name in kinds])[0]
        candidates = [name for name in nodes if _is_possible(KINDS[kind], name, states)]
        if candidates:
            node = rng.choice(candidates)
            operations.append(Operation(kind, node, rng.choice(KINDS[kind].values), rng.random() < 0.2))
            states[node] = KINDS[kind].leaves or states[node]
            faulty += [node] if kind == "script" else []
        if faulty and rng.random() < 0.2:
            operations.append(Operation("script", faulty.pop(0), Mode.WORKS.value))
    operations += [Operation("script", node, Mode.WORKS.value) for node in faulty]
    recovery = {DOWN: "start", CRASHED: "start", UNPLUGGED: "plug", OUTSIDE: "add-node"}
    operations += [
        Operation(recovery[state], name, KINDS[recovery[state]].values[0])
        for name, state in states.items()
        if state in recovery
    ]
    if any(operation.kind.endswith("files") for operation in operations):
        operations.append(Operation("all-files", nodes[0], "same"))
    return operations


def _is_possible(kind: Kind, node: str, states: dict[str, NodeState]) -> bool:
    others = [state for name, state in states.items() if name != node]
    if kind.leaves is OUTSIDE and (len(states) < 3 or OUTSIDE in others):
        return False
    return states[node] in kind.needs and (kind.leaves in (None, UP) or UP in others)
