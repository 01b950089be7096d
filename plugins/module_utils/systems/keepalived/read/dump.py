# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the running daemon for its dumps, and reads them."""

from __future__ import annotations

import contextlib
import json
import os
import pwd
import re
import shutil
import signal
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from typing import Any, NamedTuple, Optional, TypeVar

from ....host.files import read_text
from ....host.network import Link
from ....host.process import HostError, Run
from ....host.process_table import read_program
from ....trust.commands import describe_unsafe_command
from ....trust.files import format_refusal
from ..config.routers import OWNER_PRIORITY
from ..types import InstanceState

#: from keepalived's vrrp.h
_STATES = {0: "init", 1: "backup", 2: "master", 3: "fault", 97: "deleted", 98: "stop"}
#: Where the versions write the dump, below the root of the process: its /tmp may be private.
_DUMP_DIRECTORIES = ("tmp", "run/keepalived", "run")
_DUMPS = ("keepalived.json", "keepalived.data", "keepalived_check.data")
#: A script without a result has the status BAD, too: after a start, and if a reload has added it.
_HAS_NOT_RUN = re.compile(r"Init state = INIT(/RELOAD)?\n")
_T = TypeVar("_T")


def request_dump(
    run: Run, pid: int, timeout_s: float, current: Collection[str] = ()
) -> Optional[dict[str, InstanceState]]:
    """Return the instances by name, or None if the daemon writes no dump in time. Raises HostError and OSError.

    ``current`` are the names of the dumps that need not be written again.
    """
    if "keepalived.json" in current and (instances := _read_present(pid, "keepalived.json", parse_dump)):
        return instances
    program = shutil.which("keepalived") or read_program(pid)
    if reason := describe_unsafe_command([program]):
        raise HostError(format_refusal("keepalived has to be asked", reason))
    code, output, error_output = run([program, "--signum=JSON"])
    if code or not output.strip().isdigit():
        raise HostError(f"this keepalived has no JSON dump: {error_output.strip() or output.strip()}")
    return _request_file(pid, int(output), "keepalived.json", timeout_s, parse_dump)


class DataDump(NamedTuple):
    """What keepalived.data says of a running daemon, and the JSON dump does not."""

    #: the names of the ``vrrp_script`` blocks that it runs
    loaded: list[str]
    #: each that fails -> its user
    failed: dict[str, str]
    #: each instance that has no socket for adverts -> its interface. For a virtual MAC, that is the one below it.
    without_socket: dict[str, str]


def request_details(pid: int, timeout_s: float, current: Collection[str] = ()) -> Optional[DataDump]:
    """Return the checks and sockets of the daemon; None without an answer."""
    if "keepalived.data" in current and (details := _read_present(pid, "keepalived.data", parse_details)):
        return details
    try:
        return _request_file(pid, signal.SIGUSR1, "keepalived.data", timeout_s, parse_details)
    except (HostError, OSError):
        return None


def request_misc_programs(pid: int, timeout_s: float, current: Collection[str] = ()) -> Optional[list[str]]:
    """Return the program of each ``MISC_CHECK`` that the daemon runs; None without an answer."""
    name = "keepalived_check.data"
    if name in current and (programs := _read_present(pid, name, _parse_misc_programs)):
        return programs
    texts = [""]

    def parse(text: str) -> list[str]:
        # This dump has no last line by which it could be known as complete.
        texts.append(text)
        if "------< LVS Topology >------" not in text or text != texts[-2]:
            raise HostError("keepalived_check.data is not complete")
        return _parse_misc_programs(text)

    try:
        return _request_file(pid, signal.SIGUSR1, name, timeout_s, parse)
    except (HostError, OSError):
        return None


def _parse_misc_programs(text: str) -> list[str]:
    return re.findall(r"(?m)^ +script = '([^']*)'", text)


def _read_present(pid: int, name: str, parse: Callable[[str], _T]) -> Optional[_T]:
    """Return the newest dump of this name, parsed; None if there is none, or if it is not complete."""
    paths = [f"/proc/{pid}/root/{directory}/{name}" for directory in _DUMP_DIRECTORIES]
    times = {path: version[1] for path in paths if (version := _read_inode_and_mtime(path))}
    try:
        return parse(read_text(max(times, key=times.__getitem__))) if times else None
    except (HostError, OSError):
        return None


@contextlib.contextmanager
def remove_new_dumps(pid: int) -> Iterator[None]:
    """Leave no dump behind that was not there before. It has the passwords."""
    names = [f"{directory}/{name}" for directory in _DUMP_DIRECTORIES for name in _DUMPS]
    paths = [path for name in names if not os.path.lexists(path := f"/proc/{pid}/root/{name}")]
    try:
        yield
    finally:
        for path in paths:
            with contextlib.suppress(OSError):
                if _read_inode_and_mtime(path):
                    os.unlink(path)


def _request_file(
    pid: int, signal_number: int, name: str, timeout_s: float, parse: Callable[[str], _T]
) -> Optional[_T]:
    """Signal keepalived to write a dump file, and return it parsed; None after the timeout. Raises HostError."""
    paths = (f"/proc/{pid}/root/{directory}/{name}" for directory in _DUMP_DIRECTORIES)
    versions = {path: _read_inode_and_mtime(path) for path in paths}
    os.kill(pid, signal_number)
    deadline = time.monotonic() + timeout_s
    last_error = None
    while time.monotonic() < deadline:
        time.sleep(0.05)
        for path in (path for path, version in versions.items() if _read_inode_and_mtime(path) not in (None, version)):
            try:
                return parse(read_text(path))
            except HostError as error:  # The daemon may still be writing.
                last_error = error
    if last_error:
        raise last_error
    return None


def parse_details(text: str) -> DataDump:
    """Return the checks and sockets in keepalived.data. Raises HostError."""
    if "------< Interfaces >------" not in text:
        raise HostError("keepalived.data is not complete")
    blocks = re.findall(r"(?m)^ VRRP Script = (.+)\n((?:   .*\n)*)", text)
    results = {name: lines for name, lines in blocks if not _HAS_NOT_RUN.search(lines)}
    return DataDump(
        [name for name, lines in blocks if "Insecure = yes" not in lines],
        {name: _find_user(lines) for name, lines in results.items() if "Status = BAD" in lines},
        dict(_list_instances_without_socket(text)),
    )


def _list_instances_without_socket(text: str) -> Iterator[tuple[str, str]]:
    for block in re.split(r"(?m)^ VRRP Instance = ", text)[1:]:
        lines = block.partition("\n------<")[0]
        interface = re.search(r"(?m)^   Interface = (?:\S+ \w+ on )?([^\s,]+)", lines)
        if interface and re.search(r"(?m)^   fd_in -1\b", lines):
            yield lines.partition("\n")[0], interface[1]


def find_lost_interfaces(details: DataDump, links: Iterable[Link]) -> dict[str, str]:
    """Return instance -> its interface, where that is up and the daemon does not use it.

    keepalived closes its sockets when an interface is deleted. Version 2.2.7 does not open them when it is back.
    """
    working = {link["ifname"] for link in links if "LOWER_UP" in link.get("flags", ())}
    return {name: interface for name, interface in details.without_socket.items() if interface in working}


def _find_user(lines: str) -> str:
    uid = "".join(re.findall(r"(?m)^ +Script uid:gid = (\d+)", lines))
    try:
        return pwd.getpwuid(int(uid)).pw_name
    except (KeyError, ValueError):
        return uid or "unknown"


def parse_dump(text: str) -> dict[str, InstanceState]:
    """Return the instances by name. A dump is a list, or an object with the list ``vrrp``. Raises HostError."""
    try:
        content = json.loads(text)
        entries = content["vrrp"] if isinstance(content, dict) else content
        return {entry["data"]["iname"]: _parse_instance(entry["data"], entry.get("stats") or {}) for entry in entries}
    except (ValueError, KeyError, TypeError) as error:
        raise HostError(f"keepalived's JSON dump cannot be read: {type(error).__name__} {error}") from None


def _read_inode_and_mtime(path: str) -> Optional[tuple[int, int]]:
    """Return None unless keepalived has written the file. One of the two changes when it writes it again."""
    try:
        status = os.lstat(path)
    except OSError:
        return None
    if status.st_uid != os.geteuid():  # Any user can put a file of this name into /tmp.
        return None
    return status.st_ino, status.st_mtime_ns


def _parse_instance(data: Mapping[str, Any], stats: Mapping[str, int]) -> InstanceState:
    lines = [str(line).split() for key in ("vips", "evips") for line in data.get(key) or ()]
    return {
        "state": _STATES.get(int(data["state"]), str(data["state"])),
        "virtual_router_id": int(data.get("vrid", 0)),
        "interface": str(data.get("ifp_ifname", "")),
        "version": int(data.get("version", 2)),
        "priority": int(data.get("base_priority", 0)),
        "effective_priority": int(data.get("effective_priority", 0)),
        "advert_interval": float(data.get("adver_int", 0)),
        "addresses": [line[0].split("/")[0] for line in lines if line],
        "last_transition": float(data.get("last_transition", 0)),
        "adverts_sent": stats.get("advert_sent", 0),
        "adverts_received": stats.get("advert_rcvd", 0),
        "became_master": stats.get("become_master", 0),
        "drops_packets": not data.get("accept", True) and data.get("base_priority") != OWNER_PRIORITY,
    }
