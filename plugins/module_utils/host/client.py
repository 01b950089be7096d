# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks TCP services as a client would, without knowing their protocol."""

from __future__ import annotations

import errno
import socket
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TypedDict

TIMEOUT_S = 3.0
_PARALLEL_CONNECTIONS = 32


class Endpoint(TypedDict):
    """Where a client connects."""

    address: str
    port: int


class Answer(Endpoint):
    """What a client gets there."""

    #: why it is not served, or ''
    error: str
    #: whether this node has the address itself
    is_local: bool


def ask_services(endpoints: Sequence[Endpoint], timeout_s: float = TIMEOUT_S) -> list[Answer]:
    """Return the answer of each endpoint. Each has ``timeout_s`` seconds to accept, and as many to react."""
    with ThreadPoolExecutor(_PARALLEL_CONNECTIONS) as pool:
        errors = list(pool.map(lambda endpoint: _ask_service(endpoint, timeout_s), endpoints))
    return [
        {"address": endpoint["address"], "port": endpoint["port"], "error": error, "is_local": _is_local(endpoint)}
        for endpoint, error in zip(endpoints, errors)
    ]


def _ask_service(endpoint: Endpoint, timeout_s: float) -> str:
    """The kernel also accepts connections for a frozen process. Only a live one reacts to the end of the request."""
    try:
        connection = socket.create_connection((endpoint["address"], endpoint["port"]), timeout_s)
    except socket.timeout:
        return f"no answer within {timeout_s:g} s"
    except OSError as error:
        return (error.strerror or str(error)).lower()
    with connection:
        try:
            connection.shutdown(socket.SHUT_WR)
            connection.recv(4096)
        except socket.timeout:
            return f"the port is open, but the program does not react within {timeout_s:g} s"
        except OSError as error:
            return "" if error.errno in (errno.ECONNRESET, errno.ENOTCONN) else str(error)
    return ""


def _is_local(endpoint: Endpoint) -> bool:
    """The kernel takes an own address as the source of packets to it. Nothing is sent."""
    address = endpoint["address"]
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.connect((address, endpoint["port"]))
            return bool(probe.getsockname()[0] == address)
    except OSError:
        return False
