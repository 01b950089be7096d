# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which server reads which data. Snapshots, the log of writes and replication all use the RDB format.

Source: RDB_VERSION in src/rdb.h of each release. Valkey does not read the formats 12 to 79, which are Redis' own.
"""

from __future__ import annotations

import glob
import re

from .....host.paths import open_regular_file

#: flavour -> first version with a format, newest first
_FORMATS = {"redis": (((7, 4), 12), ((7, 2), 11), ((7, 0), 10)), "valkey": (((9, 0), 80), ((7, 2), 11))}
_REDIS_ONLY = range(12, 80)


def get_server_format(server: str) -> int:
    """Return the format that a server such as 'redis 7.0.15' writes; 0 if its version is not known."""
    version = tuple(map(int, next(iter(re.findall(r"(\d+)\.(\d+)", server)), ())))
    return next((number for first, number in _FORMATS.get(server.partition(" ")[0], ()) if version >= first), 0)


def can_read_format(server: str, number: int) -> bool:
    """Return whether a server may read a format. True as long as that depends on a version that is not known."""
    if number in _REDIS_ONLY:
        return server.startswith("redis") and get_server_format(server) in (0, *_REDIS_ONLY)
    return number <= (get_server_format(server) or number)


def read_data_format(directory: str) -> int:
    """Return the newest format among the files in an instance's directory, or 0 if there are none."""
    formats = [0]
    for path in glob.glob(f"{directory}/*.rdb") + glob.glob(f"{directory}/*/*.base.rdb"):
        with open_regular_file(path) as file:
            formats += map(int, re.findall(rb"^(?:REDIS|VALKEY)(\d+)", file.read(9)))
    return max(formats)
