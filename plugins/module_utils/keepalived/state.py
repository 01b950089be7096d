# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true about keepalived on the node where it runs. Changes nothing, and needs no variable of the role."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from typing import Any, Optional

from ..common import network, systemd
from ..common.files import text_of
from ..common.network import Run
from ..common.waiting import until_healthy
from . import dump, health
from .config import MAINTENANCE
from .header import header_of
from .syntax import parse, value_of

UNIT = "keepalived.service"
CONFIG = "/etc/keepalived/keepalived.conf"
#: where the versions write their dump, below the daemon's own root: with a private /tmp that is not ours
_DUMPS = ("tmp/keepalived.json", "run/keepalived/keepalived.json", "run/keepalived.json")
_DUMP_S = 5.0
_ANSWER_S = 3.0


def read(run: Run, wait_s: float = 0.0, holds: Sequence[str] = ()) -> dict[str, Any]:
    """Return the state of this node; see RETURN of the module keepalived_info.

    Waits up to ``wait_s`` seconds until the node has no problems. ``holds``: as ``health.problems`` takes it.
    """
    return until_healthy(lambda: _read(run, holds), wait_s, interval_s=0.5)


def _read(run: Run, holds: Sequence[str]) -> dict[str, Any]:
    unit = systemd.units(run(systemd.show([UNIT], "ActiveState", "MainPID", "UnitFileState"))[1]).get(UNIT, {})
    pid = int(unit["MainPID"]) if systemd.runs(unit) else 0
    config_file = config_of(arguments(pid))
    text = text_of(config_file)
    tree, header = parse(text), header_of(text)
    switch = value_of(value_of(tree, f"track_file {MAINTENANCE}") or [], "file")
    links = network.links(run)
    found: dict[str, Any] = {
        "running": False,
        "pid": pid,
        "is_enabled": unit.get("UnitFileState") == "enabled",
        "config_file": config_file,
        "is_foreign": bool(tree) and not header.shared and (pid > 0 or unit.get("UnitFileState") == "enabled"),
        "is_edited": header.is_edited,
        "shared_hash": header.shared,
        "members": header.members,
        "maintenance_file": str(switch or ""),
        "is_in_maintenance": bool(switch) and os.path.exists(str(switch)),
        "instances": {},
        "neighbours": {},
        "interfaces": network.interfaces(links),
        "default_interface": network.default_interface(run),
        "macs": sorted({link["address"] for link in links if link.get("link_type") == "ether"}),
        "os_family": "Debian" if os.path.exists("/usr/bin/apt-get") else "RedHat",
    }
    if not pid:
        return {
            **found,
            "held_here": [],
            "moving": moving(tree),
            "problems": [f"{UNIT} does not run. Start it: systemctl start keepalived"],
        }
    try:
        # without VRRP, as for virtual servers alone, there is nobody to write a dump
        found["instances"] = _dumped(run, pid) if moving(tree) else {}
    except (dump.BadDump, OSError) as error:
        return {**found, "held_here": [], "moving": moving(tree), "problems": [str(error)]}
    every = {address for entry in found["instances"].values() for address in entry["addresses"]}
    present = {entry["address"] for entries in found["interfaces"].values() for entry in entries}
    found["neighbours"] = network.neighbours(run, sorted(every - present), _ANSWER_S)
    found.update(running=True, held_here=health.held(found["instances"]), moving=sorted(every.union(moving(tree))))
    return {**found, "problems": health.problems(found, holds)}


def config_of(given: Sequence[str]) -> str:
    """Return the file that a keepalived with these arguments reads. Of several the last one counts."""
    found = CONFIG
    for place, argument in enumerate(given):
        if argument in ("-f", "--use-file") and place + 1 < len(given):
            found = given[place + 1]
        elif argument.startswith("--use-file="):
            found = argument.partition("=")[2]
        elif argument.startswith("-f") and len(argument) > 2:
            found = argument[2:]
    return found


def moving(tree: Sequence[Any]) -> list[str]:
    """Return the addresses that a configuration moves, without prefix lengths."""
    found = []
    for item in tree:
        if isinstance(item, str) or not item[0].startswith("vrrp_instance "):
            continue
        for block in ("virtual_ipaddress", "virtual_ipaddress_excluded"):
            lines = value_of(item[1], block)
            found += [str(line).split()[0].partition("/")[0] for line in (lines if isinstance(lines, list) else ())]
    return sorted(set(found))


def arguments(pid: int) -> list[str]:
    """Return the arguments of a process; none for process 0."""
    return text_of(f"/proc/{pid}/cmdline").split("\0") if pid else []


def _stamp(path: str) -> Optional[tuple[int, int]]:
    """What changes when a file is written anew, None when it is not there."""
    try:
        status = os.stat(path)
        return status.st_ino, status.st_mtime_ns
    except OSError:
        return None


def _dumped(run: Run, pid: int) -> dict[str, dict[str, Any]]:
    """Ask the daemon for a fresh dump and read it. Raises dump.BadDump."""
    code, number, error = run(["keepalived", "--signum=JSON"])
    if code or not number.strip().isdigit():
        raise dump.BadDump(f"this keepalived has no JSON dump: {error.strip() or number.strip()}")
    places = [f"/proc/{pid}/root/{place}" for place in _DUMPS]
    before = {place: _stamp(place) for place in places}
    os.kill(pid, int(number))
    deadline = time.monotonic() + _DUMP_S
    said = dump.BadDump(f"the daemon wrote no JSON dump within {_DUMP_S:g} s")
    while time.monotonic() < deadline:
        time.sleep(0.05)
        for place in places:
            if _stamp(place) in (None, before[place]):
                continue
            try:
                return dump.instances(text_of(place))
            except dump.BadDump as error_:  # it may still be writing
                said = error_
    raise said
