# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Well-known failover software that no system reads. A check-up names it, so that silence is not taken for health."""

from __future__ import annotations

import contextlib
import glob
import os
import re
from collections.abc import Collection, Sequence
from typing import NamedTuple

from ..host.process_table import Process

#: of a command line or a file. A user can make them huge.
_MAX_LENGTH = 1 << 20


class _Software(NamedTuple):
    name: str
    #: how the name of a process begins; its arguments follow after a space
    process: str
    #: If the process is not enough: files of which one has a line that begins with ``line``.
    files: Sequence[str] = ()
    line: str = ""


_SOFTWARE = (
    _Software("Redis Sentinel", r"redis-sentinel |redis-server .*(\[|--)sentinel\b"),
    _Software("Valkey Sentinel", r"valkey-sentinel |valkey-server .*(\[|--)sentinel\b"),
    _Software(
        "Redis or Valkey without cluster mode (alone, or with plain replication)",
        r"(redis|valkey)-server (?!.*(\[cluster\]|\[sentinel\]|--sentinel|-rdb-|-aof-))",
    ),
    _Software("ucarp", "ucarp "),
    _Software("CTDB", "ctdbd "),
    _Software("Patroni", r"patroni |python[\d.]* \S+ \S*/patroni "),
    _Software("repmgr", "repmgrd "),
    _Software("Pgpool-II", "pgpool "),
    _Software("pg_auto_failover", "pg_autoctl "),
    _Software(
        "Galera",
        "(mariadbd|mysqld) ",
        ("/etc/my.cnf", "/etc/my.cnf.d/*.cnf", "/etc/mysql/*.cnf", "/etc/mysql/*/*.cnf"),
        r"wsrep.cluster.address\W+gcomm",
    ),
    _Software(
        "Apache's mod_proxy_balancer or mod_proxy_ajp",
        "(apache2|httpd) ",
        ("/etc/apache2/apache2.conf", "/etc/apache2/*-enabled/*.conf", "/etc/httpd/conf*/*.conf"),
        r"BalancerMember\s|ProxyPass.*ajp://",
    ),
)


def list_unsupported(processes: Sequence[Process], member_pids: Collection[int], root: str = "") -> list[str]:
    """Return the names of what runs here. A member counts only by its files: Apache can have mod_jk, too."""
    commands = {process.pid: " ".join([process.name, *process.arguments])[:_MAX_LENGTH] for process in processes}
    names = []
    for software in _SOFTWARE:
        pids = {pid for pid, command in commands.items() if re.match(software.process, command)}
        if pids and (_has_line(software, root) if software.files else pids.difference(member_pids)):
            names.append(software.name)
    if glob.glob(f"{root}/sys/block/drbd*") and not any(process.name == "pacemakerd" for process in processes):
        names.append("DRBD without Pacemaker")
    return names


def _has_line(software: _Software, root: str) -> bool:
    paths = [path for pattern in software.files for path in glob.glob(root + pattern) if os.path.isfile(path)]
    for path in paths:
        with contextlib.suppress(OSError), open(path, encoding="utf-8", errors="replace") as file:
            if re.search(rf"(?im)^[ \t]*({software.line})", file.read(_MAX_LENGTH)):
                return True
    return False
