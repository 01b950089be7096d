# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsers for the replies of an instance: CLUSTER NODES, and the key:value texts of INFO and CLUSTER INFO.

Source: the Redis documentation of these commands. Valkey 8 has the same format, with more fields after the host name.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from .slots import parse_ranges


@dataclass(frozen=True)
class NodeLine:
    """One line of CLUSTER NODES: a member as the asked instance sees it."""

    id: str
    host: str
    port: int
    bus_port: int
    flags: frozenset[str]
    master: str
    """Id of its master; empty for a master."""
    epoch: int
    is_connected: bool
    slots: frozenset[int]
    migrating: tuple[tuple[int, str], ...] = ()
    """(slot, id of the target). Only the line of the asked instance has it."""
    importing: tuple[tuple[int, str], ...] = ()
    """(slot, id of the source)."""
    tls_port: int = field(default=0, compare=False)
    """Only in nodes.conf, since Redis 7.2. ``port`` is then the one without TLS, if the member has both."""

    @property
    def is_myself(self) -> bool:
        """Whether this line is about the instance that was asked."""
        return "myself" in self.flags

    @property
    def is_replica(self) -> bool:
        """Whether this member is a replica."""
        return "slave" in self.flags

    @property
    def is_failing(self) -> bool:
        """Whether this member is flagged as failed (fail) or as possibly failed (fail?)."""
        return bool(self.flags & {"fail", "fail?"})

    @property
    def open_slots(self) -> frozenset[int]:
        """Slots that are marked as migrating or importing."""
        return frozenset(slot for slot, _node in self.migrating + self.importing)

    @property
    def address(self) -> str:
        """host:port for clients."""
        return f"{self.host}:{self.port}"


def parse_nodes(text: str, parsed: dict[str, NodeLine] | None = None) -> tuple[NodeLine, ...]:
    """Parse a reply to CLUSTER NODES, without unfinished handshakes. Raises ValueError with the bad line.

    All members of a cluster report nearly the same. With one ``parsed`` for all their replies, they share equal lines.
    """
    parsed = {} if parsed is None else parsed
    lines = []
    for line in filter(str.strip, text.splitlines()):
        words = line.split()
        without_times = " ".join(words[:4] + words[6:])
        if without_times not in parsed:
            parsed[without_times] = _parse_line(line)
        lines.append(parsed[without_times])
    return tuple(line for line in lines if "handshake" not in line.flags)


def choose_tls_ports(saved: Sequence[NodeLine]) -> tuple[NodeLine, ...]:
    """Return the lines of nodes.conf with the ports at which the members of a cluster with TLS are asked."""
    return tuple(replace(line, port=line.tls_port or line.port) for line in saved)


def _parse_line(line: str) -> NodeLine:
    try:
        node_id, address, flags, master, _ping, _pong, epoch, link, *rest = line.split()
        # host:port@busport[,hostname[,key=value...]]; the host may be an IPv6 address, or empty while unknown.
        host, _colon, ports = address.split(",", 1)[0].rpartition(":")
        port, _at, bus = ports.partition("@")
        tls_port = match[1] if (match := re.search(r",tls-port=(\d+)", address)) else "0"
        if port == "0":
            port = tls_port
        slots, _bracket, marks = " ".join(rest).partition("[")
        return NodeLine(
            id=node_id,
            host=host,
            port=int(port),
            bus_port=int(bus or int(port) + 10000),
            flags=frozenset(flags.split(",")),
            master="" if master == "-" else master,
            epoch=int(epoch),
            is_connected=link == "connected",
            slots=parse_ranges(slots),
            migrating=tuple((int(slot), node) for slot, node in re.findall(r"(\d+)->-(\w+)", marks)),
            importing=tuple((int(slot), node) for slot, node in re.findall(r"(\d+)-<-(\w+)", marks)),
            tls_port=int(tls_port),
        )
    except ValueError as error:
        raise ValueError(f"invalid line of CLUSTER NODES: {line!r} ({error})") from None


def parse_fields(text: str) -> dict[str, str]:
    """Parse "key:value" lines. Comments and empty lines are skipped."""
    fields = {}
    for line in text.splitlines():
        key, colon, value = line.strip().partition(":")
        if colon and not key.startswith("#"):
            fields[key] = value
    return fields
