# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the watchdog and the disks of this node for SBD. The watchdog is never opened."""

from __future__ import annotations

import contextlib
import errno
import glob
import mmap
import os
import re
import stat
import struct
import uuid
from collections.abc import Collection
from typing import Optional

from ....host.files import read_text
from ....host.process import HostError, Run, run_checked
from ..config.sbd.types import Disk, Header

#: ``struct sector_header_s`` of sbd: magic, slots, sector size, timeouts of the watchdog and of a message, and uuid
_HEADER = struct.Struct("!8sxBxxII8xIx16s")
_MAGIC = b"SBD_SBD_"
#: sbd writes the header, and two sectors for each of 255 nodes.
_SECTORS = 511
#: More than that, also with sectors of 4 KiB.
_READ_BYTES = 4 << 20
#: sbd gives a disk up after 3 s by default.
_READ_TIMEOUT_S = 5
#: /dev/watchdog, which is a second name of /dev/watchdog0
_FIRST_WATCHDOG = os.makedev(10, 130)


def is_container(run: Run) -> bool:
    """Return whether this node shares its kernel with a host."""
    marks = ("/run/systemd/container", "/run/.containerenv", "/.dockerenv")
    return any(map(os.path.exists, marks)) or run(["systemd-detect-virt", "--container", "--quiet"])[0] == 0


def check_watchdog(path: str) -> str:
    """Return why sbd cannot use an existing path as its watchdog, or ''."""
    status = os.stat(path)
    number = status.st_rdev
    subsystem = os.path.realpath(f"/sys/dev/char/{os.major(number)}:{os.minor(number)}/subsystem")
    if not stat.S_ISCHR(status.st_mode) or not (number == _FIRST_WATCHDOG or subsystem.endswith("/watchdog")):
        return "is not a watchdog. Without one, a node that hangs is not reset. Name a device such as /dev/watchdog"
    first = {os.stat(name).st_rdev for name in ("/dev/watchdog", "/dev/watchdog0") if os.path.exists(name)}
    if users := _list_users(stat.S_IFCHR, first if number in first else {number}) - {"sbd"}:
        return (
            f"is in use by {', '.join(sorted(users))}, and only one program can have it. Name another watchdog, or "
            "take it from that program (for systemd: RuntimeWatchdogSec=0)"
        )
    return ""


def _list_users(kind: int, numbers: Collection[int]) -> set[str]:
    """Return the programs that have one of these devices open."""
    users = set()
    for link in glob.glob("/proc/[0-9]*/fd/*"):
        # Processes come and go. Only a link into /dev is followed: another one may lead to a mount that hangs.
        with contextlib.suppress(OSError):
            if os.readlink(link).startswith("/dev/"):
                status = os.stat(link)
                if stat.S_IFMT(status.st_mode) == kind and status.st_rdev in numbers:
                    users.add(read_text(f"{link.partition('/fd/')[0]}/comm").strip())
    return users


def read_disk(run: Run, path: str, configured: Collection[str] = ()) -> Disk:
    """Return what a disk holds. ``configured`` are the disks that sbd has here. Raises HostError and OSError."""
    if not stat.S_ISBLK(os.stat(path).st_mode):
        raise HostError("it is not a block device")
    data = _read_start(path)
    header = parse_header(data)
    signatures = sorted(set(run_checked(run, ["wipefs", "--no-act", "--noheadings", "--output=TYPE", path]).split()))
    obstacle = f"has {' and '.join(signatures)}" if signatures else ""
    if not (obstacle or header):
        sector_size = int(run_checked(run, ["blockdev", "--getss", path]))
        obstacle = describe_content(data, sector_size) or _describe_use(path)
    return Disk(
        path=path,
        serial=parse_serial(run(["udevadm", "info", "--query=property", f"--name={path}"])[1]),
        header=header,
        obstacle=obstacle,
        is_configured=os.path.realpath(path) in map(os.path.realpath, configured),
    )


def has_readable_header(run: Run, path: str) -> bool:
    """Return whether a disk answers in time, and begins as one of SBD does.

    A read of a disk that stalls cannot be ended. So dd does it, and gets no pipe for which this process would wait.
    """
    script = f'dd if="$0" iflag=direct bs=4096 count=1 2>/dev/null </dev/null | head -c {len(_MAGIC)}'
    return run(["timeout", "--signal=KILL", str(_READ_TIMEOUT_S), "sh", "-c", script, path])[1] == _MAGIC.decode()


def _read_start(path: str) -> bytes:
    """Read past the cache of this node, which does not know what another node has written."""
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECT)
    try:
        with mmap.mmap(-1, _READ_BYTES) as aligned:
            count = os.readv(descriptor, [aligned])
            if count < min(_READ_BYTES, os.lseek(descriptor, 0, os.SEEK_END)):
                raise HostError("only a part of it can be read")
            return aligned[:count]
    finally:
        os.close(descriptor)


def parse_header(data: bytes) -> Optional[Header]:
    """Return the header of SBD at the start of a disk, or None."""
    if not data.startswith(_MAGIC) or len(data) < _HEADER.size:
        return None
    _magic, slots, sector_size, watchdog_timeout, message_timeout, identifier = _HEADER.unpack_from(data)
    sectors = [data[(1 + 2 * slot) * sector_size :][:64] for slot in range(slots)]
    return Header(
        uuid=str(uuid.UUID(bytes=identifier)),
        watchdog_timeout=watchdog_timeout,
        message_timeout=message_timeout,
        nodes=[sector[1:].partition(b"\0")[0].decode(errors="replace") for sector in sectors if any(sector[:1])],
    )


def describe_content(data: bytes, sector_size: int) -> str:
    """Return why the start of a disk without a signature must not be written, or ''."""
    if data.strip(b"\0"):
        return "has unknown data"
    return "is too small" if len(data) < _SECTORS * sector_size else ""


def _describe_use(path: str) -> str:
    """Return who uses a blank disk, or ''. No mount can fail by the exclusive open: there is nothing to mount."""
    try:
        os.close(os.open(path, os.O_RDONLY | os.O_EXCL))
    except OSError as error:
        if error.errno != errno.EBUSY:
            raise
        return "is in use by the kernel, for example as one path of multipath"
    # udev looks at a disk for a moment after each change.
    users = {name for name in _list_users(stat.S_IFBLK, {os.stat(path).st_rdev}) if "udev" not in name}
    return f"is in use by {', '.join(sorted(users))}" if users else ""


def parse_serial(output: str) -> str:
    """Return the name that a disk has on all nodes, from the properties of udev; '' if it has none."""
    properties = dict(re.findall(r"(?m)^(\w+)=(.*)$", output))
    if "DM_UUID" in properties:
        return str(properties["DM_UUID"].replace("mpath-", ""))
    serial = properties.get("ID_SERIAL", "")
    partition = properties.get("PARTN", properties.get("ID_PART_ENTRY_NUMBER"))
    return f"part{partition}-{serial}" if serial and partition else serial
