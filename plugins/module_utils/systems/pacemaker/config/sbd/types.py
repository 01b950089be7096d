# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data about SBD that travels between the steps."""

from __future__ import annotations

from typing import Optional, TypedDict

from .....pipeline.rendered_files import RenderedFile

UNIT = "sbd.service"
PACKAGE = "sbd"
#: on Debian, and on EL
CONFIG_PATHS = ("/etc/default/sbd", "/etc/sysconfig/sbd")
DROP_IN_PATH = f"/etc/systemd/system/{UNIT}.d/steadfast.conf"


class SbdState(TypedDict):
    """sbd on one node."""

    is_running: bool
    #: whether it starts with corosync
    is_enabled: bool
    #: whether the role has written its settings
    is_managed: bool
    #: whether the CIB has a device with the agent fence_sbd
    has_fence_device: bool
    #: the disks in its settings, while it runs
    disks: list[str]
    #: those that are gone, stall, or have no header
    lost_disks: list[str]


class UnitValues(TypedDict):
    """``computed`` in sbd.service.conf.j2."""

    #: seconds that the start may take
    start_timeout: int


class SbdConfig(TypedDict):
    """The files of sbd for one node, and what they say."""

    file: RenderedFile
    drop_in: RenderedFile
    devices: list[str]
    watchdog: str
    #: in seconds
    watchdog_timeout: int


class Header(TypedDict):
    """What ``sbd create`` writes on a disk. The timeouts are in seconds, and win over those of the file."""

    uuid: str
    watchdog_timeout: int
    message_timeout: int
    #: the nodes that have a slot
    nodes: list[str]


class Disk(TypedDict):
    """A disk as one node sees it."""

    path: str
    #: its WWID or serial number, with the number of the partition; '' if it has none
    serial: str
    header: Optional[Header]
    #: why it must not be written, such as 'has ext4'; '' if it is blank, or has only SBD's header and slots
    obstacle: str
    #: whether sbd on this node is set up with it already
    is_configured: bool


class SbdChange(TypedDict):
    """What a run has to do about SBD on one node."""

    #: why sbd has to start, stop or restart. It does that only together with corosync.
    reasons: list[str]
    #: whether a file has to be written or removed
    files_differ: bool
    #: the files to remove, in their order
    removed_paths: list[str]
    #: whether the present file is not the role's, and gets a dated copy
    is_foreign: bool
    #: the declared disks; none unless all could be read
    disks: list[Disk]
    #: only on the coordinator: the ids of what has to leave the CIB before sbd stops
    withdrawn_ids: list[str]
