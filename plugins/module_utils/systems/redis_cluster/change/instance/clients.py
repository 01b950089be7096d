# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the connected clients that a change would shut out. Pure.

The watch of a run logs in as the user default, from the members. So it does not see what happens to these.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from ...config.acl import Acl, index_users, parse_acl
from ...config.instance import InstanceFiles, RunningInstance, ServerSettings

#: a rule of a user -> the beginnings of the rules that it includes
_WIDEST_RULES = {"+@all": ("+",), "~*": ("~", "%"), "&*": ("&",)}
_ANY_ADDRESS = ("0.0.0.0", "::")  # noqa: S104 - compared, not bound


@dataclass(frozen=True)
class Connection:
    """A client that is connected by TCP."""

    peer: str
    #: where it has reached the instance
    address: str
    port: str
    user: str
    #: its last one, in capitals
    command: str


def parse_connections(client_list: str) -> list[Connection]:
    """Return the clients in replies to CLIENT LIST."""
    connections = []
    for line in client_list.splitlines():
        fields = dict(re.findall(r"(\S+?)=(\S*)", line))
        # Young connections of the user default are those of this run.
        is_of_run = fields.get("user") == "default" and len(fields.get("age", "")) < 2
        if "laddr" in fields and "U" not in fields["flags"] and not is_of_run:
            address, _colon, port = fields["laddr"].rpartition(":")
            peer = fields["addr"].rpartition(":")[0].strip("[]")
            command = fields["cmd"].partition("|")[0].upper()
            connections.append(Connection(peer, address.strip("[]"), port, fields["user"], command))
    return connections


def list_locked_out_users(
    desired: InstanceFiles, tested: ServerSettings, running: RunningInstance, connections: Sequence[Connection]
) -> Iterator[str]:
    """Yield the connected users that lose their login or a right. The user default has gates of its own."""
    lines_before, lines_after = (index_users(files.acl_text.splitlines()) for files in (running.started, desired))
    before = index_users(running.settings.users)
    after = index_users(tested.users)
    for name in sorted({connection.user for connection in connections} - {"default"}):
        if name not in lines_before or lines_before[name] == lines_after.get(name):
            continue
        if name not in after or _loses_login(name, running, desired) or _loses_right(before.get(name, ()), after[name]):
            yield name


def _loses_login(name: str, running: RunningInstance, desired: InstanceFiles) -> bool:
    """Nothing tells which password a client has used. If one of several goes, that is the end of a rotation."""
    before = parse_acl(running.started.acl_text).find(name)
    after = parse_acl(desired.acl_text).find(name)
    return not (before and after and after.is_on and before.password_hashes & after.password_hashes)


def _loses_right(before: Sequence[str], after: Sequence[str]) -> bool:
    """The rules are those of ACL LIST, which spells each right in one way."""
    included = tuple(start for rule, starts in _WIDEST_RULES.items() if rule in after for start in starts)
    lost = [rule for rule in before if rule[0] in "+~%&(" and rule not in after and not rule.startswith(included)]
    return bool(lost) or any(rule.startswith("-") and rule not in before for rule in after)


def find_shut_out(
    desired: InstanceFiles, running: RunningInstance, connections: Sequence[Connection]
) -> Iterator[tuple[str, str]]:
    """Yield a directive, and what its change does to connected clients."""
    before = running.started.config
    after = desired.config

    def describe(matches: Sequence[Connection]) -> str:
        return f"the clients at {', '.join(sorted({connection.peer for connection in matches}))}"

    unbound = [connection for connection in connections if connection.address not in after.bind_addresses]
    if unbound and before.get("bind") != after.get("bind") and set(_ANY_ADDRESS).isdisjoint(after.bind_addresses):
        yield "bind", f"{describe(unbound)} use the address {unbound[0].address}, which bind no longer has"
    with_tls = [connection for connection in connections if connection.port == after.get("tls-port")]
    asks_now = running.settings.values.get("tls-auth-clients", before.get("tls-auth-clients", "yes")) == "yes"
    if with_tls and after.get("tls-auth-clients", "yes") == "yes" and not asks_now:
        yield "tls-auth-clients", f"{describe(with_tls)} would need a certificate"
    renamed = {name for name, _new in after.renamed_commands.items() - before.renamed_commands.items()}
    if callers := [connection for connection in connections if connection.command in renamed]:
        yield "rename-command", f"{describe(callers)} use {callers[0].command}, which is renamed or disabled"


def revokes_secret(before: Acl, after: Acl) -> bool:
    """Return whether a login of one ACL file does not work with the next."""
    for user in before.users:
        kept = after.find(user.name)
        if user.is_on and not (kept and kept.is_on):
            return True
        if kept and (user.password_hashes - kept.password_hashes or user.needs_no_password > kept.needs_no_password):
            return True
    return False
