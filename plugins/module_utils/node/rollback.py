# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes the network of this node under a timer that rolls the change back. Other settings can use the timer.

Change and rollback are shell scripts that systemd runs, so they need neither Ansible nor the connection. The timer is
enabled, so it also fires after a reboot. The file ``pending`` decides a race: ``keep_change`` or the rollback gets it.
"""

from __future__ import annotations

import os
import select
import shlex
import socket
import struct
import time
from collections.abc import Mapping, Sequence

from ..host.deletion import remove_tree
from ..host.files import read_text
from ..host.network import resolve_neighbours
from ..host.process import MAY_FAIL, HostError, Run, poll, run_commands
from . import apply
from .blocks import format_own_file
from .layout import DAEMON_RELOAD
from .state import GUARD_DIR, GUARD_PENDING, read_links
from .state_types import Command, Guard, Link, Network, PlannedChange

ROLLBACK_UNIT = "steadfast-network-rollback"
CHANGE_UNIT = "steadfast-network-change"
_TIMER, _SERVICE = (f"/etc/systemd/system/{ROLLBACK_UNIT}.{kind}" for kind in ("timer", "service"))
_DISARM = (
    ["systemctl", "disable", "--now", f"{ROLLBACK_UNIT}.timer"],
    ["rm", "-f", _TIMER, _SERVICE],
    ["sh", "-c", 'rm -f --dir "$0"/* "$0"', GUARD_DIR],
)
TOO_LATE = "the timer fired before Ansible could reach all nodes and confirm the change"
_ETHERTYPE_ARP = 0x0806


def start_change(run: Run, change: PlannedChange) -> None:
    """Set the timer, and begin the change one second later, so that the answer to Ansible can leave first."""
    set_timer(run, change)
    forward = [*change["first"], *_stage_files("new", change["files"]), *change["commands"]]
    script = [f"exec >{GUARD_DIR}/log 2>&1", f"trap 'echo $? >{GUARD_DIR}/code' EXIT", "set -e"]
    apply.write_file(f"{GUARD_DIR}/change", format_own_file([*script, *map(_format_command, forward)]))
    begin = ["systemd-run", "--collect", f"--unit={CHANGE_UNIT}", "--property=KillMode=process"]
    run_commands(run, [[*begin, "/bin/sh", "-c", f"sleep 1; . {GUARD_DIR}/change"]])


def set_timer(run: Run, change: PlannedChange) -> None:
    """Save the files of a change, and set the timer that brings them back. Raises HostError and OSError."""
    remove_tree(GUARD_DIR)
    os.makedirs(GUARD_DIR, 0o700)
    old_files = {path: apply.read_file(path) for path in change["files"]}
    back = [*change["first"], *_stage_files("old", old_files), *change["guard"]["back"]]
    scripts = {
        "back": [
            f"if mv {GUARD_PENDING} {GUARD_DIR}/undoing || test -e {GUARD_DIR}/undoing; then",
            "echo 'Ansible has not confirmed the change. Rolling it back.'",
            *map(_format_command, [[MAY_FAIL, "systemctl", "stop", f"{CHANGE_UNIT}.service"], *back]),
            "fi",
            *map(_format_command, _DISARM),
        ],
        "pending": ["# The change is rolled back while this file is here."],
    }
    for name, lines in scripts.items():
        apply.write_file(f"{GUARD_DIR}/{name}", format_own_file(lines))
    timer = ["[Timer]", f"OnActiveSec={change['guard']['seconds']}", "AccuracySec=100ms"]
    apply.write_file(_TIMER, format_own_file([*timer, "[Install]", "WantedBy=timers.target"]))
    # KillMode: a DHCP client that ifup starts has to outlive the script.
    service = ["[Service]", "Type=oneshot", "KillMode=process", f"ExecStart=/bin/sh {GUARD_DIR}/back"]
    apply.write_file(_SERVICE, format_own_file(service))
    run_commands(
        run, [DAEMON_RELOAD, *(["systemctl", verb, f"{ROLLBACK_UNIT}.timer"] for verb in ("enable", "restart"))]
    )


def _stage_files(kind: str, files: Mapping[str, str]) -> list[Command]:
    """Write copies of the files. Return the commands that put them in their places."""
    commands = []
    for number, (path, text) in enumerate(files.items()):
        copy = f"{GUARD_DIR}/{kind}.{number}"
        apply.write_file(copy, text)
        install = ["install", "-D", f"--mode={apply.choose_mode(path):o}", copy, path]
        commands.append(install if text else ["rm", "-f", path])
    return commands


def _format_command(command: Command) -> str:
    return f"{shlex.join(command[1:])} >/dev/null 2>&1 || true" if command[0] == MAY_FAIL else shlex.join(command)


def check_change(run: Run, guard: Guard) -> list[str]:
    """Return what does not work with the new network. Waits for at most half of the timer's time."""
    problems = poll(
        lambda: _find_problems(run, guard), lambda last: last in ([], [TOO_LATE]), guard["seconds"] / 2, 0.3
    )
    if problems == [TOO_LATE]:
        return problems
    # Also if an address is missing: NetworkManager may have found the duplicate, too.
    return _find_duplicates(read_links(run), guard) or problems


def _find_problems(run: Run, guard: Guard) -> list[str]:
    if not os.path.exists(GUARD_PENDING):
        return [TOO_LATE]
    if read_text(f"{GUARD_DIR}/code").strip() != "0":
        return [f"the change did not finish: {read_text(f'{GUARD_DIR}/log').strip() or 'no message'}"]
    links = read_links(run)
    if differences := [difference for network in guard["coming"] for difference in find_differences(network, links)]:
        return differences
    if unplugged := [network["name"] for network in guard["coming"] if not links[network["name"]]["has_carrier"]]:
        return [f"{name} has no carrier" if links[name]["is_up"] else f"{name} is switched off" for name in unplugged]
    macs = resolve_neighbours(run, guard["reach"], 1.5)
    return [f"{address} does not answer" for address, mac in macs.items() if not mac]


def _find_duplicates(links: Mapping[str, Link], guard: Guard) -> list[str]:
    problems = []
    own_macs = [link["mac"] for link in links.values()]
    for network in guard["coming"]:
        if network["name"] not in links or not links[network["name"]]["has_carrier"]:
            continue
        # The kernel finds duplicate IPv6 addresses by itself.
        for address in (entry.partition("/")[0] for entry in network["addresses"] if ":" not in entry):
            if mac := _probe_address(network["name"], address, own_macs):
                problems.append(f"another machine ({mac}) has {address}")
    return problems


def _probe_address(device: str, address: str, own_macs: Sequence[str]) -> str:
    """Return the MAC address of another machine that answers an ARP probe (RFC 5227), or ''."""
    packed = socket.inet_aton(address)
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(_ETHERTYPE_ARP)) as sock:
        sock.bind((device, _ETHERTYPE_ARP))
        probe = struct.pack("!HHBBH6s10x4s", 1, 0x0800, 6, 4, 1, sock.getsockname()[4], packed)
        sock.sendto(probe, (device, _ETHERTYPE_ARP, 0, 0, b"\xff" * 6))
        deadline = time.monotonic() + 0.5
        while (remaining := deadline - time.monotonic()) > 0 and select.select([sock], [], [], remaining)[0]:
            answer = sock.recv(64)
            if answer[14:18] == packed and answer[8:14].hex(":") not in own_macs:
                return answer[8:14].hex(":")
    return ""


def keep_change(run: Run, change: PlannedChange) -> list[str]:
    """Stop the timer and record the change. Return a problem if the timer was first."""
    try:
        os.unlink(GUARD_PENDING)
    except FileNotFoundError:
        return [TOO_LATE]
    apply.record_finish(change)
    run_commands(run, _DISARM)
    return []


def undo_change(run: Run) -> None:
    """Roll back now, or wait for the rollback that is running. Raises HostError."""
    run(["systemctl", "start", f"{ROLLBACK_UNIT}.service"])
    if os.path.exists(GUARD_DIR):
        raise HostError(f"The rollback did not finish. See 'journalctl -u {ROLLBACK_UNIT}'")


def find_differences(network: Network, links: Mapping[str, Link]) -> list[str]:
    """Return how the kernel's interfaces differ from a network."""
    name = network["name"]
    if name not in links:
        return [f"there is no {name}"]
    differences = [
        f"{name} lacks {address}" for address in network["addresses"] if address not in links[name]["addresses"]
    ]
    differences += [f"{name} has the MTU {links[name]['mtu']}"] if network["mtu"] not in (0, links[name]["mtu"]) else []
    return differences + [
        f"{port} is not in {name}" for port in network["ports"] if port not in links or links[port]["master"] != name
    ]
