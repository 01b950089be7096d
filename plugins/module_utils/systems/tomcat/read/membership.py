# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which peers a running Tomcat lists as members of its cluster.

The page ``membership.jsp`` of the role writes them to a file. So no client can ask for them.
"""

from __future__ import annotations

import ipaddress
import os
import re
import socket
from collections.abc import Sequence
from typing import Optional

from ....host.files import read_bytes
from ..config.catalina.types import Membership, Peer
from ..config.ports import format_endpoint

_MAX_BYTES = 1 << 16
_FORMAT = 1
#: Without a format number, "dropped" stands for "behind".
_LINE = re.compile(r"^(member|missed|behind|dropped) ([0-9a-f.:]+) (\d{1,5})$", re.MULTILINE)


def _read_file(base: str, pid: int) -> str:
    return "" if has_newer_format(base, pid) else _read_any_format(base, pid)


def has_newer_format(base: str, pid: int) -> bool:
    """Return whether an instance runs with the files of a newer version of the role."""
    match = re.search(r"(?m)^format (\d{1,9})$", _read_any_format(base, pid))
    return bool(match and int(match[1]) > _FORMAT)


def _read_any_format(base: str, pid: int) -> str:
    try:
        text = read_bytes(os.path.join(base, "work", "members"), _MAX_BYTES).decode(errors="replace")
    except OSError:  # The account of Tomcat can put anything there.
        return ""
    return text if text.startswith(f"pid {pid}\n") else ""


def read_request_key(base: str, pid: int) -> str:
    """Return the key for which an instance compares its sessions, or ''."""
    match = re.search(r"(?m)^key ([0-9a-f-]{36})$", _read_file(base, pid))
    return match[1] if match else ""


def read_membership(base: str, pid: int) -> Optional[Membership]:
    """Return the members of the instance in ``base``, or None if the process ``pid`` has not written them."""
    text = _read_file(base, pid)
    if not text:
        return None
    rows = [(kind, _format_receiver(address, int(port))) for kind, address, port in _LINE.findall(text)]
    membership = Membership(
        members=sorted(receiver for kind, receiver in rows if kind == "member"),
        missed=sorted(receiver for kind, receiver in rows if kind == "missed"),
        dropped=sorted(receiver for kind, receiver in rows if kind in ("behind", "dropped")),
    )
    if match := re.search(r"(?m)^encryption (with-times|without-times)$", text):
        membership["message_format"] = match[1]
    return membership


def list_members_as_written(base: str, pid: int) -> list[tuple[str, int]]:
    """Return address and port of each member, as Java writes them."""
    return [(address, int(port)) for kind, address, port in _LINE.findall(_read_file(base, pid)) if kind == "member"]


def _format_receiver(address: str, port: int) -> str:
    """Return ``ADDRESS:PORT`` with an IPv6 address in its short form. Java writes it in full."""
    try:
        return format_endpoint(str(ipaddress.ip_address(address.partition("%")[0])), port)
    except ValueError:
        return format_endpoint(address, port)


def _resolve_endpoints(peer: Peer) -> set[str]:
    try:
        addresses = [str(entry[4][0]) for entry in socket.getaddrinfo(peer["address"], None)]
    except OSError:
        addresses = [peer["address"]]
    return {_format_receiver(address, peer["port"]) for address in addresses}


def identify_member(address: str, port: int, peers: Sequence[Peer]) -> str:
    """Return ``HOST/NAME`` of a member, or ``ADDRESS:PORT`` if it is none of these peers."""
    receiver = _format_receiver(address, port)
    return next((peer["id"] for peer in peers if receiver in _resolve_endpoints(peer)), receiver)


def check_members(membership: Membership, peers: Sequence[Peer]) -> list[str]:
    """Return one problem for each peer that is not a member."""
    return [
        f"it does not list {peer['id']} as a member, and sends it no sessions. Check that {peer['id']} runs, and that "
        f"each reaches the cluster port of the other ({format_endpoint(peer['address'], peer['port'])})"
        for peer in peers
        if _resolve_endpoints(peer).isdisjoint(membership["members"])
    ]


def check_joined(membership: Membership, peers: Sequence[Peer]) -> list[str]:
    """Return one problem for each peer that did not list an instance when its applications asked for the sessions."""
    return [
        f"{peer['id']} did not accept it as a member while it started, so it lacks sessions"
        for peer in peers
        if not _resolve_endpoints(peer).isdisjoint(membership["missed"])
    ]


def list_rejoined_peers(membership: Membership, peers: Sequence[Peer]) -> list[str]:
    """Return the members that lack session writes of this instance. Tomcat does not send them what they have missed."""
    returned = set(membership["dropped"]) & set(membership["members"])
    return [peer["id"] for peer in peers if returned and _resolve_endpoints(peer) & returned]


def list_dropped_peers(membership: Membership, peers: Sequence[Peer]) -> list[str]:
    """Return the peers that may lack session writes of this instance, also those that are still cut off."""
    dropped = set(membership["dropped"])
    return [peer["id"] for peer in peers if dropped and _resolve_endpoints(peer) & dropped]


def list_foreign_members(membership: Membership, peers: Sequence[Peer]) -> list[str]:
    """Return ``ADDRESS:PORT`` of the members that are none of these peers."""
    known = {receiver for peer in peers for receiver in _resolve_endpoints(peer)}
    return [member for member in membership["members"] if member not in known]
