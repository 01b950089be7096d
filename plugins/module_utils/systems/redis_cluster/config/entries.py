# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names that the server and the role write in their directories, as shell patterns. All others are foreign."""

from __future__ import annotations

import glob

from .parser import parse_config

_PORTS = ["[0-9]" * digits for digits in (4, 5)]
_DATE = "2???????T??????"
#: the copies from before a change, a start or a restart. Each has a directory for each port.
ROLLBACK_DIRS = [f"before-{_DATE}{end}" for end in ("", "-discarded", "-restart")]
#: what the directory of an instance gets at its end, when a repair starts that instance empty
COPY_SUFFIX = f".copy-{_DATE}"
#: the keys that a repair has deleted, and the names of their files
DISCARDED_DIR = "discarded"
DISCARDED_FILES = f"*-{_DATE}-*.rdb"
HANDOVER_PROGRAM = "handover.pyz"
HANDOVER_MODULE = "systems.redis_cluster.programs.handover.program"
#: In the directory of a master that the verb move has placed. Its watcher deletes it when it has become a replica.
MOVE_MARK = "moved-here"
DATA_DIR_ENTRIES = [*_PORTS, *(f"{port}.copy-*" for port in _PORTS), *ROLLBACK_DIRS, DISCARDED_DIR]
CONFIG_DIR_ENTRIES = [
    "guard.py",
    HANDOVER_PROGRAM,
    "password",
    "rotation",
    *(f"{port}.{end}" for port in _PORTS for end in ("conf", "acl", "json")),
]
_OF_SERVER = ("nodes.conf", "nodes.conf.tmp-*", "redis.conf", "temp-*.rdb", "temp-*.aof")
_OF_GUARD = ("guard.json", "guard.json.new", "stopped-cleanly", "before-start", "before-start.new")
_OF_ROLE = (*_OF_GUARD, "rollback-snapshot", "*.of-run")
_FILE_DIRECTIVES = {
    "dbfilename": "dump.rdb",
    "appendfilename": "appendonly.aof",
    "appenddirname": "appendonlydir",
    "logfile": "",
    "pidfile": "",
}


def list_instance_entries(config_text: str) -> list[str]:
    """Return the entries of the directory of an instance with this redis.conf."""
    config = parse_config(config_text)
    names = [
        config.get(name, default).removeprefix(f"{config.get('dir')}/") for name, default in _FILE_DIRECTIVES.items()
    ]
    return [*_OF_SERVER, *_OF_ROLE, MOVE_MARK, *(glob.escape(name) for name in names if name and "/" not in name)]
