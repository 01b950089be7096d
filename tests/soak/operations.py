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
from estate import Estate, Member
from judge import Stage
from service_judge import Violated
from setup import FILES, addresses
from wiring import DEVICES, Cut

from daemon.control.client import NotRunning, ask

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence
    from random import Random

UP, DOWN, CRASHED, UNPLUGGED, OUTSIDE = Stage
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
        """What ``str`` made. Raises ValueError with a sentence."""
        kind, node, value, *_rest = [*line.replace("&", " ").split(), "", "", ""]
        if kind not in KINDS or not node:
            raise ValueError(
                f"not an operation: {line!r}. Expected: KIND NODE [VALUE] [&], KIND one of {', '.join(KINDS)}"
            )
        return cls(kind, node, value, line.rstrip().endswith("&"))


@dataclass(frozen=True)
class Kind:
    """``needs``: the stages in which a node can have this done to it. ``leaves``: what it is then; None: as it was.

    ``service``: only for clusters with a service (True), or without one (False).
    """

    play: Callable[[Estate, Member, str], None]
    values: Sequence[str] = ("",)
    needs: Collection[Stage] = (UP,)
    leaves: Stage | None = None
    weight: int = 2
    service: bool | None = None


def _wait(estate: Estate, milliseconds: str) -> None:
    estate.watch(int(milliseconds) / 1000)


def _stop(estate: Estate, member: Member, value: str) -> None:
    estate.signal(member, signal.Signals[f"SIG{value}"])
    member.node.wait(90)


def _kill(_estate: Estate, member: Member, _value: str) -> None:
    member.node.kill()


def _crash(estate: Estate, member: Member, value: str) -> None:
    """SIGKILL, and the supervisor starts the daemon again after this time. The machine lives on."""
    member.node.kill()
    _wait(estate, value)
    estate.start(member)


def _restart(estate: Estate, member: Member, _value: str) -> None:
    _stop(estate, member, "TERM")
    estate.start(member)


def _power_off(estate: Estate, member: Member, _value: str) -> None:
    estate.power_off(member)
    _reset_addresses(estate, member)  # as the boot will, before the daemon is started


def _reset_addresses(estate: Estate, member: Member) -> None:
    for device in DEVICES:
        _flush(member, device)
    estate.restore_own(member)


def _start(estate: Estate, member: Member, _value: str) -> None:
    estate.start(member)


def _start_early(estate: Estate, member: Member, value: str) -> None:
    """The own address comes after the daemon; if that has ended meanwhile, its supervisor starts it again."""
    with estate.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        _flush(member)
        estate.start(member)
        _wait(estate, value)
        estate.restore_own(member)
    for _attempt in range(60):
        if member.node.active():
            return
        estate.start(member)
        time.sleep(0.5)


def _signal(estate: Estate, member: Member, value: str) -> None:
    estate.signal(member, signal.Signals[f"SIG{value}"])


def _pause(estate: Estate, member: Member, value: str) -> None:
    """The daemon hangs, and its machine still answers."""
    member.node.signal(signal.SIGSTOP)
    member.frozen = True
    _wait(estate, value)
    member.frozen = False
    member.node.signal(signal.SIGCONT)


def _pause_machine(estate: Estate, member: Member, value: str) -> None:
    with estate.wiring.interrupt(member.name, Cut.BLOCKED, *DEVICES):
        _pause(estate, member, value)


def _partition(estate: Estate, member: Member, value: str) -> None:
    with estate.wiring.interrupt(member.name, Cut.BLOCKED, *DEVICES):
        _wait(estate, value)


def _block(estate: Estate, member: Member, value: str) -> None:
    """The switch forwards nothing on the network of the VIPs, and the carrier stays."""
    with estate.wiring.interrupt(member.name, Cut.BLOCKED, "eth0"):
        _wait(estate, value)


def _firewall(estate: Estate, member: Member, value: str) -> None:
    """The node drops all input for a while. If it is a standby, the service has to stay where it is."""
    is_calm = estate.settled and all(other.app.mode in HEALTHY for other in estate.members)
    server = estate.find_server() if is_calm else None
    member.node.nft(DROP_ALL)
    member.firewall = True
    _wait(estate, value)
    if server is not None and server is not member and estate.find_server() is not server:
        raise Violated(f"a firewall on the standby {member.name} took the service from {server.name}")
    member.node.nft("")
    member.firewall = False


def _unplug(estate: Estate, member: Member, _value: str) -> None:
    estate.wiring.cut(member.name, Cut.UNPLUGGED, "eth0")


def _plug(estate: Estate, member: Member, _value: str) -> None:
    estate.wiring.heal(member.name, Cut.UNPLUGGED, "eth0")


def _flap(estate: Estate, member: Member, value: str) -> None:
    for _time in range(6):
        with estate.wiring.interrupt(member.name, Cut.UNPLUGGED, "eth0"):
            _wait(estate, value)
        _wait(estate, value)


def _heartbeat_cable(estate: Estate, member: Member, value: str) -> None:
    """The cable of eth1 is out for a while. Clients do not need it."""
    with estate.wiring.interrupt(member.name, Cut.UNPLUGGED, "eth1"):
        _wait(estate, value)


def _flush(member: Member, device: str = "eth0") -> None:
    """Every address of an interface. iproute2 gives up when the daemon removes one at the same moment."""
    for _attempt in range(10):
        if member.node.run("ip", "address", "flush", "dev", device, "scope", "global").returncode == 0:
            return


def _network_restart(estate: Estate, member: Member, value: str) -> None:
    """The longer the own addresses take, the surer a VIP is there first."""
    with estate.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        _flush(member)
        _wait(estate, value)
        estate.restore_own(member)


def _interface_restart(estate: Estate, member: Member, value: str) -> None:
    """IPv6 addresses go with a device that is down."""
    with estate.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        member.node.ip("link", "set", "eth0", "down")
        _wait(estate, value)
        member.node.ip("link", "set", "eth0", "up")
        estate.restore_own(member)


def _interface_anew(estate: Estate, member: Member, value: str) -> None:
    with estate.wiring.interrupt(member.name, Cut.LOCAL, "eth0"):
        estate.make_interface_anew(member, int(value) / 1000)


def _one_vip(member: Member) -> tuple[str, str, str]:
    """The first VIP in the files of a node: device, address, and how it is configured there now, if it is."""
    vip = min(addresses(member.groups))
    line = next(
        (line.split() for line in member.node.ip("-o", "address", "show").splitlines() if f" {vip}/" in line), []
    )
    return "eth0", vip, line[3] if line else ""


def _vip_by_hand(estate: Estate, member: Member, value: str) -> None:
    """Somebody adds a VIP on this node, sees what happens, and takes it away again."""
    device, vip, present = _one_vip(member)
    if present:
        return
    address = f"{vip}/64" if ":" in vip else f"{vip}/24"
    member.node.run("ip", "address", "add", address, "dev", device, *(["nodad"] if ":" in vip else []))
    _wait(estate, value)
    member.node.run("ip", "address", "del", address, "dev", device)


def _vip_removed(estate: Estate, member: Member, _value: str) -> None:
    """With an address that was there first the kernel removes the others of its network: that was this hand, too."""
    device, _vip, present = _one_vip(member)
    if present:
        member.node.run("ip", "address", "del", present, "dev", device)
        estate.restore_own(member)


def _clock(estate: Estate, member: Member, value: str) -> None:
    estate.set_clock(member, int(value))


def _standby(estate: Estate, member: Member, value: str) -> None:
    estate.ask(member, command="standby", scope=value)


def _takeover(estate: Estate, member: Member, value: str) -> None:
    estate.ask(member, command="takeover", scope=value)


def _files(estate: Estate, member: Member, value: str) -> None:
    estate.reload(member, value)


def _all_files(estate: Estate, member: Member, value: str) -> None:
    """A change for everybody, one node after the other, this one first."""
    for other in sorted(estate.members, key=lambda other: other is not member):
        estate.reload(other, value)


def _add_node(estate: Estate, member: Member, value: str) -> None:
    """Started before, between or after the others have read that it belongs to them."""
    member.stage = UP
    others = [other for other in estate.members if other is not member]
    for place, other in enumerate(others):
        if place == int(value):
            estate.start(member)
        estate.reload(other)
    estate.start(member)


def _remove_node(estate: Estate, member: Member, _value: str) -> None:
    _stop(estate, member, "TERM")
    if member.app.stop_failed.exists():  # the daemon has reported it, so the operator stops the machine
        _power_off(estate, member, "")
    member.stage = OUTSIDE
    for other in estate.members:
        if other is not member:
            estate.reload(other)


def _script(estate: Estate, member: Member, value: str) -> None:
    """The script behaves in this way from now on. After a repair the operator runs ``hbctl cleanup``."""
    was_faulty = member.app.mode not in HEALTHY
    member.app.set_mode(Mode(value))
    if was_faulty and member.app.mode in HEALTHY and member.stage in (UP, UNPLUGGED):
        member.app.stop_failed.unlink(missing_ok=True)
        estate.ask(member, command="cleanup")


def _kill_service(estate: Estate, member: Member, _value: str) -> None:
    """On the node that serves, or else on this one."""
    (estate.find_server() or member).app.kill()


def _start_by_hand(estate: Estate, member: Member, _value: str) -> None:
    """Only a status call can find such a service: so the status works, and the daemon gets time for one call."""
    if member.app.mode is Mode.STATUS_HANGS:
        _script(estate, member, Mode.WORKS.value)
    member.app.start_by_hand()
    estate.settle()


def _move_service(estate: Estate, member: Member, value: str) -> None:
    """The service goes to another group in all files, this node first, with this time between the nodes."""
    index = (member.service_group + 1) % len(estate.setup.groups)
    for other in sorted(estate.members, key=lambda other: other is not member):
        other.service_group = index
        estate.reload(other)
        _wait(estate, value)


def _rename_group(estate: Estate, member: Member, _value: str) -> None:
    """Another address in front of the first group, or no longer."""
    _all_files(estate, member, "same" if member.files == "more" else "more")


def _interrupt_hand_over(estate: Estate, member: Member, value: str) -> None:
    """The node that serves hands over. While its service stops, this happens to ``member``."""
    server = estate.find_server() or member
    server.app.delay.touch()
    with suppress(NotRunning, TimeoutError):  # the answer comes only after the move
        ask({"command": "standby", "scope": "all"}, str(server.node.runtime), 0.2)
    for _attempt in range(40):
        if server.app.delay.exists():
            time.sleep(0.05)
    server.app.delay.unlink(missing_ok=True)
    kind, _colon, argument = value.partition(":")
    KINDS[kind].play(estate, member, argument)


INTERRUPTIONS = (
    "crash:50",
    "crash:4000",
    "restart",
    "pause:4000",
    "rename-group",
    "move-service:0",
    "move-service:900",
)
SHORT = ("50", "400", "900", "1500", "4000")
SCOPES = ("all", "local", "foreign", "failback")
KINDS: dict[str, Kind] = {
    "stop": Kind(_stop, ("TERM", "TERM", "INT"), leaves=DOWN),
    "kill": Kind(_kill, leaves=CRASHED, service=False),
    "crash": Kind(_crash, SHORT),
    "restart": Kind(_restart, weight=1),
    "power-off": Kind(_power_off, leaves=DOWN),
    "start": Kind(_start, needs=(DOWN, CRASHED), leaves=UP, weight=10),
    "start-early": Kind(_start_early, SHORT, needs=(DOWN, CRASHED), leaves=UP),
    "signal": Kind(_signal, ("HUP", "HUP", "USR1", "USR2")),
    "pause": Kind(_pause, SHORT, weight=3),
    "pause-machine": Kind(_pause_machine, SHORT[2:], weight=1),
    "partition": Kind(_partition, SHORT[2:], weight=1),
    "block": Kind(_block, SHORT[2:], weight=1),
    "firewall": Kind(_firewall, SHORT[2:]),
    "unplug": Kind(_unplug, leaves=UNPLUGGED),
    "plug": Kind(_plug, needs=(UNPLUGGED,), leaves=UP, weight=10),
    "flap": Kind(_flap, ("30", "300", "700"), weight=1),
    "heartbeat-cable": Kind(_heartbeat_cable, SHORT),
    "network-restart": Kind(_network_restart, SHORT, weight=3),
    "interface-restart": Kind(_interface_restart, SHORT),
    "interface-anew": Kind(_interface_anew, SHORT, weight=1),
    "vip-by-hand": Kind(_vip_by_hand, SHORT),
    "vip-removed": Kind(_vip_removed),
    "clock": Kind(_clock, ("0", "-3600", "86400", "-34560000", "34560000"), needs=(UP, DOWN, CRASHED)),
    "standby": Kind(_standby, SCOPES, weight=4),
    "takeover": Kind(_takeover, SCOPES, weight=4),
    "files": Kind(_files, tuple(FILES)),
    "all-files": Kind(_all_files, tuple(FILES)),
    "add-node": Kind(_add_node, ("0", "1", "9"), needs=(OUTSIDE,), leaves=UP, weight=10),
    "remove-node": Kind(_remove_node, leaves=OUTSIDE, weight=1),
    "script": Kind(_script, tuple(mode.value for mode in Mode), needs=tuple(Stage), weight=12, service=True),
    "kill-service": Kind(_kill_service, weight=6, service=True),
    "start-by-hand": Kind(_start_by_hand, weight=4, service=True),
    "move-service": Kind(_move_service, ("0", "400", "1500"), service=True),
    "rename-group": Kind(_rename_group, weight=1, service=True),
    "interrupt-hand-over": Kind(_interrupt_hand_over, INTERRUPTIONS, weight=12, service=True),
}


def draw_operations(
    rng: Random, nodes: Sequence[str], count: int, without: Collection[str] = (), *, service: bool = False
) -> list[Operation]:
    """Operations that are possible one after the other; one node always serves, and all do in the end."""
    stages = dict.fromkeys(nodes, UP)
    kinds = [kind for kind in KINDS if kind not in without and KINDS[kind].service in (None, service)]
    faulty: list[str] = []
    drawn: list[Operation] = []
    while len(drawn) < count:
        kind = rng.choices(kinds, [KINDS[name].weight for name in kinds])[0]
        candidates = [name for name in nodes if _possible(KINDS[kind], name, stages)]
        if candidates:
            node = rng.choice(candidates)
            drawn.append(Operation(kind, node, rng.choice(KINDS[kind].values), rng.random() < 0.2))
            stages[node] = KINDS[kind].leaves or stages[node]
            faulty += [node] * (kind == "script")
        if faulty and rng.random() < 0.2:
            drawn.append(Operation("script", faulty.pop(0), Mode.WORKS.value))
    drawn += [Operation("script", node, Mode.WORKS.value) for node in faulty]
    back = {DOWN: "start", CRASHED: "start", UNPLUGGED: "plug", OUTSIDE: "add-node"}
    drawn += [
        Operation(back[stage], name, KINDS[back[stage]].values[0]) for name, stage in stages.items() if stage in back
    ]
    if any(operation.kind.endswith("files") for operation in drawn):
        drawn.append(Operation("all-files", nodes[0], "same"))
    return drawn


def _possible(kind: Kind, node: str, stages: dict[str, Stage]) -> bool:
    others = [stage for name, stage in stages.items() if name != node]
    if kind.leaves is OUTSIDE and (len(stages) < 3 or OUTSIDE in others):
        return False
    return stages[node] in kind.needs and (kind.leaves in (None, UP) or UP in others)
