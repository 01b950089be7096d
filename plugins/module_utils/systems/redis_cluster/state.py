# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true on this node: its instances, and the cluster as it is seen from here."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import asdict, replace
from typing import Any

from ..common.cluster import Told
from ..common.files import text_of
from ..node.memory import available
from .arguments import access_of, declaration_of
from .declare import Declaration, Instance
from .instance.compare import Answers
from .instance.config import last
from .instance.local import Local, answers, ports
from .parse import NodeLine, parse_nodes
from .resp import Access, Client, CommandError
from .slots import ranges_text
from .survey import survey, write_and_read


def state(given: Told) -> dict[str, Any]:
    """Return what the module redis_cluster_info returns, for its arguments. Raises DeclarationError."""
    found: dict[str, Any] = {"instances": {}, "problems": [], "concerns": [], "cluster_problems": []}
    asked = given["ports"] if given["ports"] is not None else [] if given["nodes"] else ports()
    seen = None
    for port in asked:
        local = Local(port)
        one = found["instances"][str(port)] = {"running": False, "is_linked": False, "slots": 0}
        try:
            running = local.ask()
            if running is None:
                found["problems"].append(f"{local.unit} does not run. The playbook redis_cluster starts it")
                continue
            with local.connect() as redis:
                lines = parse_nodes(redis.call("CLUSTER", "NODES")) if running.info["cluster_enabled"] == "1" else ()
                one.update(_described(running, lines))
                if lines:
                    seen = seen or _undeclared(redis, running, bool(given["absent"]))
                elif given["write_test"] and running.info["role"] == "master":
                    redis.call("SET", f"steadfast:verify:{os.getpid()}", "", "PX", 1)
        except (CommandError, OSError) as error:
            found["problems"].append(f"port {port}: {error}")
    if given["ports"] is None and not asked and not given["nodes"]:
        found["problems"].append("this node has no instance. The playbook redis_cluster creates them")
    own = found["problems"]
    try:
        seen = (declaration_of(given), access_of(given)) if given["nodes"] else seen
        if seen:
            told, picture = survey(*seen, minds_majority=bool(given["minds_majority"] and given["nodes"]))
            writes = write_and_read(picture, seen[1]) if given["write_test"] and not told["problems"] else []
            found.update(told, cluster_problems=told["problems"] + writes)
    except (CommandError, OSError) as error:
        own.append(str(error))
    return {
        "running": any(one["running"] for one in found["instances"].values()),
        **found,
        "problems": own + found["cluster_problems"],
        "ports": ports(),
        "memory": asdict(available(text_of)),
        "os_family": "Debian" if os.path.exists("/usr/bin/apt-get") else "RedHat",
    }


def _described(running: Answers, lines: Sequence[NodeLine]) -> dict[str, Any]:
    info, slots = running.info, next((line.slots for line in lines if line.is_myself), frozenset())
    return {
        "running": True,
        "server": f"{info.get('server_name', 'redis')} {info.get('valkey_version') or info['redis_version']}",
        "tls_port": int(running.values.get("tls-port", 0)),
        "is_master": info["role"] == "master",
        "is_linked": info.get("master_link_status") != "down",
        "replicas": int(info["connected_slaves"]),
        "slots": len(slots),
        "ranges": ranges_text(slots),
        "has_slot_0": 0 in slots,
    }


def access_like(redis: Client, started: str) -> Access:
    """Return how this instance reaches the others. ``started``: its configuration, in case CONFIG is disabled."""
    values = answers(redis).values
    keys = ("tls-cluster", "tls-ca-cert-file", "tls-cert-file", "tls-key-file")
    uses, ca, cert, key = (values.get(name, last(started, name)) for name in keys)
    return replace(redis.access, uses_tls=uses == "yes", ca_file=ca, cert_file=cert, key_file=key)


def _undeclared(redis: Client, running: Answers, allows_dead: bool) -> tuple[Declaration, Access]:
    """Without a declaration, the members that this instance knows are expected."""
    # not CLUSTER NODES: on a Unix socket it tells the ports without TLS
    rows = text_of(f"{last(running.started.config, 'dir')}/nodes.conf").splitlines()
    saved = {line.id: line.port for line in parse_nodes("\n".join(row for row in rows if "@" in row))}
    access, lines = access_like(redis, running.started.config), parse_nodes(redis.call("CLUSTER", "NODES"))
    known = [replace(line, port=saved.get(line.id, line.port)) if access.uses_tls else line for line in lines]
    instances = [
        Instance(line.address, line.host, line.port, line.host, is_down=allows_dead and line.is_failing)
        for line in known
        if line.host and not line.flags & {"noaddr", "handshake"}
    ]
    masters, replicas = sum(bool(line.slots) for line in lines), sum(line.is_replica for line in lines)
    return Declaration(tuple(instances), masters, int(replicas >= masters), needs_anti_affinity=False), access
