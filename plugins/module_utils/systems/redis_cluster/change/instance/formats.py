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
_FORMATS = {
    "redis": (((8, 8), 14), ((8, 6), 13), ((7, 4), 12), ((7, 2), 11), ((7, 0), 10)),
    "valkey": (((9, 0), 80), ((7, 2), 11)),
}
#: flavour -> the last version whose format is known. Each later version counts as one with a new format.
_LAST_KNOWN = {"redis": (8, 8), "valkey": (9, 1)}
_REDIS_ONLY = range(12, 80)


def identify_format(server: str) -> tuple[str, int, tuple[int, ...]]:
    """Return what is equal for two servers, such as 'redis 7.0.15', if each surely reads the data of the other."""
    return _get_flavour(server), get_server_format(server), _get_unknown_version(server)


def get_server_format(server: str) -> int:
    """Return the format that a server writes at least; 0 if it has no version."""
    formats = _FORMATS.get(_get_flavour(server), ())
    return next((number for first, number in formats if _get_version(server) >= first), 0)


def can_read_data(server: str, writer: str, number: int) -> bool:
    """Return whether a server may read data. True as long as that depends on the version of a missing server.

    ``writer`` is the server that runs with the data, or ''. ``number`` is the format of the data, or 0.
    """
    flavour = _get_flavour(server)
    if (number in _REDIS_ONLY and flavour != "redis") or (number >= _REDIS_ONLY.stop and flavour == "redis"):
        return False
    if not get_server_format(server):
        return True
    if _get_unknown_version(writer):
        return flavour == _get_flavour(writer) and _get_version(server) >= _get_version(writer)
    return number <= get_server_format(server) or bool(_get_unknown_version(server))


def _get_flavour(server: str) -> str:
    return server.partition(" ")[0]


def _get_version(server: str) -> tuple[int, ...]:
    """Return major and minor version, or ()."""
    return tuple(map(int, next(iter(re.findall(r"(\d+)\.(\d+)", server)), ())))


def _get_unknown_version(server: str) -> tuple[int, ...]:
    """Return the version of a server if it is newer than the table, or ()."""
    version = _get_version(server)
    return version if version > _LAST_KNOWN.get(_get_flavour(server), version) else ()


def read_data_format(directory: str) -> int:
    """Return the newest format among the files in an instance's directory, or 0 if there are none."""
    formats = [0]
    for path in glob.glob(f"{directory}/*.rdb") + glob.glob(f"{directory}/*/*.base.rdb"):
        with open_regular_file(path) as file:
            formats += map(int, re.findall(rb"^(?:REDIS|VALKEY)(\d+)", file.read(9)))
    return max(formats)
