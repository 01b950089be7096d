# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the header of SBD on disks, and checks that another node sees it."""

from __future__ import annotations

from collections.abc import Mapping

from ....host.process import HostError, Run, run_checked
from ..config.sbd.fencing import compute_message_timeout
from ..config.sbd.types import Disk
from ..read.sbd_devices import read_disk


def write_headers(run: Run, uuids: Mapping[str, str], watchdog_timeout: int) -> list[str]:
    """Write a new header on each disk, and return the new uuids. Raises HostError and OSError.

    ``uuids``: path -> the uuid that the plan has seen, or '' for a blank disk.
    """
    for path, planned in uuids.items():
        disk = read_disk(run, path)
        if disk["obstacle"] or _get_uuid(disk) != planned:
            raise HostError(f"{path} has changed since the plan, so nothing was written on it. Run this again")
    timeouts = ["-1", str(watchdog_timeout), "-4", str(compute_message_timeout(watchdog_timeout))]
    for path in uuids:
        run_checked(run, ["sbd", "-d", path, *timeouts, "create"])
    return [_get_uuid(read_disk(run, path)) for path in uuids]


def confirm_headers(run: Run, uuids: Mapping[str, str]) -> None:
    """Raise HostError unless each disk has the uuid that another node has just written."""
    for path, written in uuids.items():
        if _get_uuid(read_disk(run, path)) != written:
            raise HostError(
                f"{path} does not show the header that another node has written, so the nodes do not share this disk. "
                "sbd was not started with it. Correct pacemaker_sbd_devices"
            )


def _get_uuid(disk: Disk) -> str:
    return disk["header"]["uuid"] if disk["header"] else ""
