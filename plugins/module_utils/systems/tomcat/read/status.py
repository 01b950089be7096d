# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Talks to the status worker of mod_jk. Source: Apache Tomcat Connectors, status worker reference, ``mime=prop``."""

from __future__ import annotations

import errno
import http.client
import os
import re
import urllib.error
import urllib.request
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional
from urllib.parse import urlencode

from ..config.catalina.types import Fault
from ..config.mod_jk.schema import REVISION_PROPERTY
from . import ajp

#: as in rresvport(3)
_ROOT_PORTS = range(1023, 511, -1)
_ACTIVATIONS: Mapping[str, str] = {"ACT": "active", "DIS": "disabled", "STP": "stopped"}
_ACTIVATION_NUMBERS: Mapping[str, int] = {"active": 0, "disabled": 1, "stopped": 2}
_LINE = re.compile(r"worker\.([A-Za-z0-9_-]+)\.([a-z_]+)=(.*)")


@dataclass(frozen=True)
class BalancerMember:
    """One member of a balancer. ``state`` is that of mod_jk: OK, OK/IDLE, OK/BUSY, ERR, ERR/FRC, ERR/REC or N/A."""

    name: str
    balancer: str
    state: str
    activation: str
    sessions: int
    busy: int
    errors: int
    elected: int
    host: str = ""
    port: int = 0

    @property
    def is_healthy(self) -> bool:
        """Whether it can get requests. A member that has recovered stays in ERR/REC until its next request."""
        return self.state.split("/", 1)[0] in ("OK", "UNK") or self.state in ("N/A", "ERR/REC")


@dataclass
class Drain:
    """Follows workers until they have no request, and have had none for ``quiet_seconds``.

    A disabled worker still serves its sessions. Between two clicks of a user, no counter shows that user.
    """

    quiet_seconds: float = 0.0
    #: (balancer, member) -> its number of requests, and when it was last in use
    _last_use: dict[tuple[str, str], tuple[int, float]] = field(default_factory=dict)

    def find_in_use(self, members: Sequence[BalancerMember], now: float) -> list[str]:
        """Return the sorted names of the members that are not drained yet. ``now``: seconds of a monotonic clock."""
        in_use = set()
        for member in members:
            elected, since = self._last_use.get((member.balancer, member.name), (-1, now))
            if member.busy > 0 or member.elected != elected:
                since = now
            self._last_use[member.balancer, member.name] = (member.elected, since)
            if member.busy > 0 or now - since < self.quiet_seconds:
                in_use.add(member.name)
        return sorted(in_use)


class _RootConnection(http.client.HTTPConnection):
    """Comes from a port that only root can have. The role's status site takes changes from no other local port."""

    def connect(self) -> None:
        for port in _ROOT_PORTS:
            self.source_address = ("", port)
            try:
                return super().connect()
            except OSError as error:
                if error.errno not in (errno.EADDRINUSE, errno.EADDRNOTAVAIL):
                    raise
        raise OSError("no port below 1024 is free. Try again in a minute")


class _RootHandler(urllib.request.HTTPHandler):
    def http_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(_RootConnection, req)


def send_command(url: str, command: str, **arguments: object) -> str:
    """Return the answer of a status worker. No proxy is used. Raises OSError."""
    handlers = [_RootHandler] if command in ("update", "recover") and os.geteuid() == 0 else []
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), *handlers)
    try:
        with opener.open(f"{url}?{urlencode({'cmd': command, 'mime': 'prop', **arguments})}", timeout=10) as response:
            return str(response.read(ajp.MAX_BODY_BYTES).decode("utf-8", "replace"))
    except urllib.error.HTTPError as error:
        error.close()
        raise
    except http.client.HTTPException as error:
        raise OSError(repr(error)) from None


def set_activation(url: str, member: BalancerMember, activation: str) -> None:
    """Set the activation of a member until the next reload. Raises OSError."""
    arguments = {"from": "list", "w": member.balancer, "sw": member.name, "vwa": _ACTIVATION_NUMBERS[activation]}
    send_command(url, "update", **arguments)


def mark_for_recovery(url: str, member: BalancerMember) -> None:
    """Let the next request try a member that is in error. Raises OSError."""
    send_command(url, "recover", w=member.balancer, sw=member.name)


def read_members(url: str) -> list[BalancerMember]:
    """Return the members of all balancers. Raises OSError, or ValueError if no status worker has answered."""
    return parse_members(send_command(url, "list"))


def try_read_members(url: str) -> Optional[list[BalancerMember]]:
    """Return the members of all balancers, or None if the status worker does not answer."""
    try:
        return read_members(url)
    except (OSError, ValueError):
        return None


def parse_revision(text: str) -> str:
    """Return the value of ``REVISION_PROPERTY`` in a text, or ''."""
    match = re.search(rf"{re.escape(REVISION_PROPERTY)}=(\w+)", text)
    return match[1] if match else ""


def read_revision(url: str) -> str:
    """Return the checksum of the files that Apache has loaded, or '' if the status worker does not answer."""
    try:
        return parse_revision(send_command(url, "dump"))
    except (OSError, ValueError):
        return ""


def parse_members(text: str) -> list[BalancerMember]:
    """Return the members in an answer. A member of two balancers is there twice. Raises ValueError."""
    rows: dict[tuple[str, str], dict[str, str]] = {}
    balancer_of: dict[str, str] = {}
    matches = [match for match in map(_LINE.fullmatch, map(str.strip, text.splitlines())) if match]
    if not matches:
        raise ValueError(f"this is not the answer of a status worker: {text[:80]!r}")
    for name, key, value in (match.groups() for match in matches):
        if key == "balance_workers":
            # The following lines about this member show it in this balancer.
            balancer_of[value] = name
            rows[name, value] = {}
        elif name in balancer_of:
            row = rows[balancer_of[name], name]
            if key == "type" and key in row:
                # From here on it is shown as a worker of its own.
                del balancer_of[name]
            else:
                row[key] = value
    return [
        BalancerMember(
            name=name,
            balancer=balancer,
            state=row.get("state", "N/A"),
            activation=_ACTIVATIONS.get(row.get("activation", ""), row.get("activation", "")),
            sessions=int(row.get("sessions", 0)),
            busy=int(row.get("busy", 0)),
            errors=int(row.get("errors", 0)),
            elected=int(row.get("elected", 0)),
            host=row.get("host", ""),
            port=int(row.get("port", 0)),
        )
        for (balancer, name), row in rows.items()
    ]


def find_faults(members: Sequence[BalancerMember], activations: Optional[Mapping[str, str]] = None) -> list[Fault]:
    """Return a fault for each member that has failed, or whose activation is not that in ``activations``.

    A member that is not in ``activations`` has to be active.
    """
    names = [member.name for member in members]

    def build_fault(rule: str, member: BalancerMember, condition: str) -> Fault:
        balancer = f" in {member.balancer}" if names.count(member.name) > 1 else ""
        return Fault(rule=rule, text=f"worker {member.name}{balancer} is {condition}", subject=member.name, location="")

    faults = [build_fault("worker-in-error", member, member.state) for member in members if not member.is_healthy]
    faults += [
        build_fault("worker-activation-wrong", member, member.activation)
        for member in members
        if member.activation != (activations or {}).get(member.name, "active")
    ]
    if members and all(not member.is_healthy or member.activation == "stopped" for member in members):
        faults.append(Fault(rule="no-worker-serves", text="no worker can serve", subject="", location=""))
    return faults


def find_balancers_without_spare(members: Sequence[BalancerMember], names: Sequence[str]) -> list[str]:
    """Return the balancers of the members ``names`` in which no other active member answers.

    They are pinged, because mod_jk reports a member as healthy until a request to it has failed.
    """
    others = [member for member in members if member.name not in names and member.activation == "active"]
    unreachable = ajp.find_unreachable_ports({member.name: (member.host, member.port) for member in others}, 3)
    balancers = {member.balancer for member in members if member.name in names} & {member.balancer for member in others}
    with_spare = {member.balancer for member in others if member.is_healthy and member.name not in unreachable}
    return sorted(balancers - with_spare)
