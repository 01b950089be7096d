# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands and directives that several steps have to know."""

from __future__ import annotations

import re

#: The role sends these commands to all instances under one name.
SHARED_COMMANDS = ("INFO", "DBSIZE", "MIGRATE", "FUNCTION")
SECRET_DIRECTIVE = re.compile(r"(master|primary)auth|requirepass|.*-pass|rename-command|loadmodule")
LOAD_MODULE = "Each instance needs the module on its node, and its path under loadmodule in redis_cluster_config"
NO_FAILOVER = "cluster-replica-no-failover"
#: Directive -> the server's default. If members differ in these, a failover changes how the cluster behaves.
SHARED_DEFAULTS = {
    "cluster-node-timeout": "15000",
    "cluster-require-full-coverage": "yes",
    "cluster-allow-reads-when-down": "no",
    "cluster-replica-validity-factor": "10",
    "cluster-preferred-endpoint-type": "ip",
    "appendonly": "no",
    "maxmemory-policy": "noeviction",
}
#: the directives that the rules judge -> the server's default
DEFAULTS = {
    **SHARED_DEFAULTS,
    "save": "3600 1 300 100 60 10000",
    "maxmemory": "0",
    "min-replicas-to-write": "0",
    NO_FAILOVER: "no",
    "cluster-allow-replica-migration": "yes",
    "cluster-announce-hostname": "",
}
#: Directive -> its default. The server hides its options, so these are asked of one that was started by hand.
START_OPTIONS = {
    "port": "6379",
    "bind": "* -::*",
    "protected-mode": "yes",
    "daemonize": "no",
    "logfile": "",
    "cluster-enabled": "no",
    "cluster-config-file": "nodes.conf",
    "cluster-node-timeout": "15000",
    "appendonly": "no",
    "dbfilename": "dump.rdb",
    "appendfilename": "appendonly.aof",
    "appenddirname": "appendonlydir",
}
