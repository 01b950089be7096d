# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes the network of this node under a timer that rolls the change back.

Both ways are shell scripts that systemd runs, so they need neither Ansible nor the connection. The timer is enabled: it
also fires after a reboot. The file ``pending`` decides a race: either ``keep`` or the rollback gets it.
"""

from __future__ import annotations

import os
import select
import shlex
import shutil
import socket
import struct
import time
from collections.abc import Mapping, Sequence

from ..common.cluster import Told
from ..common.files import text_of
from ..common.network import Run, neighbours
from ..common.waiting import until_healthy
from . import apply, networks, state
from .chore import MAY_FAIL, RELOAD, Command, own_file
from .state import GUARD

UNIT, CHANGE = "steadfast-network-rollback", "steadfast-network-change"
_TIMER, _SERVICE = (f"/etc/systemd/system/{UNIT}.{kind}" for kind in ("timer", "service"))
_DISARM = (["systemctl", "disable", "--now", f"{UNIT}.timer"], ["rm", "-rf", _TIMER, _SERVICE, GUARD])
TOO_LATE = "the timer fired before Ansible could reach all nodes and confirm the change"
_ARP = 0x0806


def start(run: Run, change: Told, files: Mapping[str, str]) -> None:
    """Set the timer, then begin the change in a second: the answer to Ansible has to leave first."""
    shutil.rmtree(GUARD, ignore_errors=True)
    os.makedirs(GUARD, 0o700)
    there = [*change["first"], *_staged("new", files), *change["commands"]]
    back = [*change["first"], *_staged("old", {path: apply.read(path) for path in files}), *change["guard"]["back"]]
    scripts = {
        "change": [f"exec >{GUARD}/log 2>&1", f"trap 'echo $? >{GUARD}/code' EXIT", "set -e", *map(_line, there)],
        "back": [
            f"if mv {GUARD}/pending {GUARD}/undoing || test -e {GUARD}/undoing; then",
            "echo 'The network change was not confirmed. Rolling it back.'",
            *map(_line, [[MAY_FAIL, "systemctl", "stop", f"{CHANGE}.service"], *back]),
            "fi",
            *map(_line, _DISARM),
        ],
        "pending": ["# The change is rolled back while this file is here."],
    }
    for name, lines in scripts.items():
        apply.write(f"{GUARD}/{name}", own_file(lines))
    timer = ["[Timer]", f"OnActiveSec={change['guard']['seconds']}", "AccuracySec=100ms"]
    apply.write(_TIMER, own_file([*timer, "[Install]", "WantedBy=timers.target"]))
    # KillMode: a DHCP client that ifup starts has to outlive the script
    apply.write(
        _SERVICE, own_file(["[Service]", "Type=oneshot", "KillMode=process", f"ExecStart=/bin/sh {GUARD}/back"])
    )
    begin = ["systemd-run", "--collect", f"--unit={CHANGE}", "--property=KillMode=process"]
    arm = [["systemctl", verb, f"{UNIT}.timer"] for verb in ("enable", "restart")]
    apply.run_all(run, [RELOAD, *arm, [*begin, "/bin/sh", "-c", f"sleep 1; . {GUARD}/change"]])


def _staged(kind: str, files: Mapping[str, str]) -> list[Command]:
    """Put texts aside; return the commands that bring them to their places."""
    found: list[Command] = []
    for number, (path, text) in enumerate(files.items()):
        copy = f"{GUARD}/{kind}.{number}"
        apply.write(copy, text)
        found.append(["install", "-D", f"--mode={apply.mode_of(path):o}", copy, path] if text else ["rm", "-f", path])
    return found


def _line(command: Command) -> str:
    return f"{shlex.join(command[1:])} >/dev/null 2>&1 || true" if command[0] == MAY_FAIL else shlex.join(command)


def prove(run: Run, guard: Told) -> list[str]:
    """Return what does not work with the new network. Waits for half of the timer's time at most."""
    if not os.path.exists(f"{GUARD}/pending"):
        return [TOO_LATE]
    last = until_healthy(lambda: {"problems": _problems(run, guard)}, guard["seconds"] / 2, 0.3)
    if TOO_LATE in last["problems"]:
        return [TOO_LATE]
    # also if an address is missing: NetworkManager may have found the duplicate, too
    return _duplicates(state.links(run), guard) or list(last["problems"])


def _problems(run: Run, guard: Told) -> list[str]:
    if not os.path.exists(f"{GUARD}/pending"):
        return [TOO_LATE]
    if text_of(f"{GUARD}/code").strip() != "0":
        return [f"the change did not finish: {text_of(f'{GUARD}/log').strip() or 'no message'}"]
    links = state.links(run)
    found = [reason for network in guard["coming"] for reason in networks.differences(network, links)]
    names = [] if found else [network["name"] for network in guard["coming"]]
    found += [f"{name} has no carrier" for name in names if not links[name]["has_carrier"]]
    if found:
        return found
    return [f"{address} does not answer" for address, mac in neighbours(run, guard["reach"], 1.5).items() if not mac]


def _duplicates(links: Mapping[str, Told], guard: Told) -> list[str]:
    found = []
    own = [link["mac"] for link in links.values()]
    for network in (one for one in guard["coming"] if links.get(one["name"], {}).get("has_carrier")):
        # of IPv6 the kernel finds duplicates itself
        for address in (one.partition("/")[0] for one in network["addresses"] if ":" not in one):
            mac = _other_holder(network["name"], address, own)
            found += [f"another machine ({mac}) has {address}"] if mac else []
    return found


def _other_holder(device: str, address: str, own: Sequence[str]) -> str:
    """The hardware address that answers an ARP probe (RFC 5227); empty if none does."""
    packed = socket.inet_aton(address)
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(_ARP)) as sock:
        sock.bind((device, _ARP))
        probe = struct.pack("!HHBBH6s10x4s", 1, 0x0800, 6, 4, 1, sock.getsockname()[4], packed)
        sock.sendto(probe, (device, _ARP, 0, 0, b"\xff" * 6))
        deadline = time.monotonic() + 0.5
        while (left := deadline - time.monotonic()) > 0 and select.select([sock], [], [], left)[0]:
            answer = sock.recv(64)
            if answer[14:18] == packed and answer[8:14].hex(":") not in own:
                return answer[8:14].hex(":")
    return ""


def keep(run: Run, change: Told) -> list[str]:
    """Stop the timer and record the change. Returns a problem if the timer was first."""
    try:
        os.unlink(f"{GUARD}/pending")
    except FileNotFoundError:
        return [TOO_LATE]
    apply.finish(change)
    apply.run_all(run, _DISARM)
    return []


def undo(run: Run) -> None:
    """Roll back now, or wait for the rollback that runs."""
    run(["systemctl", "start", f"{UNIT}.service"])
    if os.path.exists(GUARD):
        raise apply.Failed(f"The rollback did not finish. See 'journalctl -u {UNIT}'")
