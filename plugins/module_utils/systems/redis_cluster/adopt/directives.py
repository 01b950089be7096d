# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the directives of an instance that have no variable, as a person would write them. Pure."""

from __future__ import annotations

import re

from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..config.directives import DEFAULTS, NO_FAILOVER, SECRET_DIRECTIVE
from ..config.memory import format_size, parse_size
from ..config.params import MANAGED_DIRECTIVES
from ..config.parser import normalize_name, parse_config
from ..read.reader import Export
from ..read.settings import find_unsaved, list_written

#: CONFIG REWRITE may have written unixsocketperm, which would open the role's socket.
_MANAGED = {*" ".join(MANAGED_DIRECTIVES.values()).split(), "unixsocketperm", "user"}
#: Each line of these counts, not only the last.
_REPEATED = ("rename-command", "loadmodule", "client-output-buffer-limit")
#: The lines of the redis.conf of the packages that only repeat a default of Redis 7, Redis 8 and Valkey.
_STOCK_LINES = frozenset(
    """\
    tcp-backlog 511; timeout 0; tcp-keepalive 300; loglevel notice; databases 16; always-show-logo no
    set-proc-title yes; proc-title-template "{title} {listen-addr} {server-mode}"; stop-writes-on-bgsave-error yes
    rdbcompression yes; rdbchecksum yes; dbfilename dump.rdb; rdb-del-sync-files no; replica-serve-stale-data yes
    replica-read-only yes; repl-diskless-sync yes; repl-diskless-sync-delay 5; repl-diskless-sync-max-replicas 0
    repl-diskless-load disabled; repl-disable-tcp-nodelay no; replica-priority 100; acllog-max-len 128
    oom-score-adj no; oom-score-adj-values 0 200 800; disable-thp yes; appendfilename appendonly.aof
    appenddirname appendonlydir; no-appendfsync-on-rewrite no; auto-aof-rewrite-percentage 100
    auto-aof-rewrite-min-size 64mb; aof-load-truncated yes; aof-use-rdb-preamble yes; aof-timestamp-enabled no
    slowlog-log-slower-than 10000; slowlog-max-len 128; latency-monitor-threshold 0; notify-keyspace-events ""
    hash-max-listpack-entries 512; hash-max-listpack-value 64; list-max-listpack-size -2; list-compress-depth 0
    set-max-intset-entries 512; set-max-listpack-entries 128; set-max-listpack-value 64; zset-max-listpack-entries 128
    zset-max-listpack-value 64; hll-sparse-max-bytes 3000; stream-node-max-bytes 4096; stream-node-max-entries 100
    activerehashing yes; client-output-buffer-limit normal 0 0 0; client-output-buffer-limit replica 256mb 64mb 60
    client-output-buffer-limit pubsub 32mb 8mb 60; hz 10; dynamic-hz yes; aof-rewrite-incremental-fsync yes
    rdb-save-incremental-fsync yes; jemalloc-bg-thread yes; locale-collate ""
    latency-tracking-info-percentiles 50 99 99.9""".replace("\n    ", "; ")
    .strip()
    .split("; ")
)


def list_unsaved(export: Export) -> dict[str, str]:
    """Return each directive whose running value differs from its file -> a sentence."""
    return find_unsaved(list_written(parse_config(export["config"])), _get_values(export))


def declare_directives(adoption: Adoption, export: Export) -> dict[str, Value]:
    """Return the directives that have no variable of their own. Running values win over those of the files."""
    config = parse_config(export["config"])
    lines = {name: [line.format().partition(" ")[2] for line in config.find_all(name)] for name in config.names}
    lines.update({name: [_get_values(export)[name]] for name in list_unsaved(export)})
    directives = dict[str, Value]()
    for name, texts in lines.items():
        if name in _MANAGED:
            continue
        if name == "client-output-buffer-limit":
            # Of each class of clients, the last line counts.
            limits = [text.replace("slave", "replica") for text in texts]
            counting = list({text.partition(" ")[0]: text for text in limits}.values())
        else:
            counting = texts if name in _REPEATED else texts[-1:]
        values = [_declare_value(adoption, name, text) for text in counting if f"{name} {text}" not in _STOCK_LINES]
        if values:
            directives[name] = values if name in _REPEATED else values[0]
    # A drain sets it, and a line in the role's file would override that.
    if directives.get(NO_FAILOVER) == DEFAULTS[NO_FAILOVER]:
        del directives[NO_FAILOVER]
    if is_volatile(export):
        directives["shutdown-on-sigterm"] = "save"
    return directives


def get_maxmemory(export: Export) -> str:
    """Return the running limit as its file has it, or else in the largest unit."""
    size = parse_size(export["values"]["maxmemory"])
    written = parse_config(export["config"]).get("maxmemory", "0")
    return format_size(size) if written.isdecimal() or "maxmemory" in list_unsaved(export) else written


def is_volatile(export: Export) -> bool:
    """Return whether an instance writes neither an AOF nor snapshots."""
    return export["values"]["appendonly"] == "no" and not export["values"]["save"]


def _get_values(export: Export) -> dict[str, str]:
    return {normalize_name(name): value for name, value in export["values"].items()}


def _declare_value(adoption: Adoption, name: str, text: str) -> Value:
    if SECRET_DIRECTIVE.fullmatch(name):
        purpose = f"{name} {text.split(maxsplit=1)[0]}" if name == "rename-command" else name
        return adoption.add_secret(re.sub(r"[^a-z0-9]", "_", purpose.lower()), text)
    return int(text) if re.fullmatch(r"0|[1-9][0-9]*", text) else text
