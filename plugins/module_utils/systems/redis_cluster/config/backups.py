# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the backups in a directory of the controller.

A backup is a directory with shards.json, and with the snapshots that this file names. It gets its dated name when it
is complete. A shards.json without a format number is from 2.0.0 or 3.0.0, which wrote into ``ha_backup`` itself,
and recorded no checksums.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from ....pipeline.errors import ValidationError
from ....pipeline.variables.controller import check_readable
from ....programs.stored import NewerFormatError, parse_stored
from ..types import StoredBackup

FORMAT = 1
INDEX = "shards.json"
#: in UTC, so that the names keep their order
DATE_FORMAT = "%Y%m%dT%H%M%SZ"
_DATED_NAME = "2???????T??????Z-*"
_ADVICE = "Name a directory on the controller that steadfast.ha.redis_cluster_backup has written"


def list_backups(location: str, read_file: Callable[[str], bytes]) -> list[StoredBackup]:
    """Return the backups that ``ha_backup`` names, the oldest first. Raises ValidationError if there is none."""
    path = Path(location)
    try:
        if path.name == INDEX:
            indexes = [path]
        else:
            indexes = [
                *path.glob(INDEX),
                *(directory / INDEX for directory in sorted(path.glob(_DATED_NAME)) if directory.is_dir()),
            ]
    except OSError as error:
        raise ValidationError(f"ha_backup: cannot read {location}: {error.strerror}. {_ADVICE}") from None
    if not indexes:
        raise ValidationError(f"ha_backup: {location} has no complete backup that this user can read. {_ADVICE}")
    return [_read_backup(index, read_file) for index in indexes]


def _read_backup(index: Path, read_file: Callable[[str], bytes]) -> StoredBackup:
    name = index.parent if index.parent.match(_DATED_NAME) else index
    backup = StoredBackup(name=str(name), hosts=[], files=[], checksums={}, errors=[])
    try:
        content = parse_stored(read_file(str(index)), str(index), FORMAT)
        masters = [shard["master"].rpartition(":") for shard in content["shards"]]
        checksums = {f"{index.parent}/{file}": str(sha256) for file, sha256 in content.get("sha256", {}).items()}
    except NewerFormatError as error:
        backup["errors"].append(f"ha_backup: {error}")
        return backup
    except (ValidationError, OSError, ValueError, KeyError, TypeError, AttributeError):
        backup["errors"].append(f"ha_backup: cannot read {index}. {_ADVICE}")
        return backup
    backup["hosts"] = sorted({host for host, _colon, _port in masters})
    backup["files"] = [f"{index.parent}/{host}-{port}.rdb" for host, _colon, port in masters]
    backup["checksums"] = {path: checksums[path] for path in backup["files"] if path in checksums}
    backup["errors"] = [
        f"ha_backup: {path} is missing. {_ADVICE}" for path in backup["files"] if not Path(path).is_file()
    ]
    backup["errors"] += check_readable("ha_backup", backup["files"])
    return backup
