# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses and ports, as the files of Tomcat and Apache write them."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Listener:
    """A port that a daemon is configured to open. ``kind`` is a word for messages, such as ajp."""

    kind: str
    address: str
    port: int


def is_wildcard(address: str) -> bool:
    """Return whether an address means all addresses of a host: *, 0.0.0.0, :: in any spelling, or ''."""
    return not address.strip("*0.:[]")


def is_loopback(address: str) -> bool:
    """Return whether only the host itself reaches an address."""
    return address.startswith("127.") or address.strip("[]") in ("localhost", "::1")


def is_overlapping(first: str, second: str) -> bool:
    """Return whether two listeners with these addresses cannot share a port."""
    return first == second or is_wildcard(first) or is_wildcard(second)


def to_local_address(address: str) -> str:
    """Return the address at which a node reaches its own listener."""
    return "127.0.0.1" if is_wildcard(address) else address


def format_endpoint(address: str, port: int) -> str:
    """Return ``ADDRESS:PORT`` as URLs and Apache write it, with an IPv6 address in brackets."""
    return f"[{address.strip('[]')}]:{port}" if ":" in address else f"{address}:{port}"
