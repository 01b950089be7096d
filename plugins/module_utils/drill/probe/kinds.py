# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class for each kind of probe. A new kind needs a row here, and one in ``spec.KINDS``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from .command import CommandProber, read_numbers
from .datagram import IcmpProber, UdpProber
from .documents import DocumentProber, read_documents
from .fan_out import HealthProber, MasterProber
from .http import HttpProber
from .mysql import MysqlProber
from .neighbour import NeighbourProber
from .prober import Prober, Reader
from .redis_keys import RedisProber, read_keys
from .session import SessionProber, read_session
from .spec import ProbeSpec
from .tcp import TcpProber

PROBERS: Mapping[str, type[Prober]] = {
    "icmp": IcmpProber,
    "udp": UdpProber,
    "tcp": TcpProber,
    "http": HttpProber,
    "mysql": MysqlProber,
    "neighbour": NeighbourProber,
    "command": CommandProber,
    "redis": RedisProber,
    "session": SessionProber,
    "elasticsearch": DocumentProber,
    "elasticsearch_master": MasterProber,
    "elasticsearch_health": HealthProber,
}

READERS: Mapping[str, Reader] = {
    "command": read_numbers,
    "redis": read_keys,
    "session": read_session,
    "elasticsearch": read_documents,
}
"""Kinds whose attempts are writes, with the function that reads them back."""


def get_reader(spec: ProbeSpec) -> Optional[Reader]:
    """Return the function that reads the writes of a probe back, or None if the probe does not write."""
    if spec.kind == "command" and not spec.options.get("read_command"):
        return None
    if spec.kind == "session" and not spec.options.get("read_path"):
        return None
    return READERS.get(spec.kind)
