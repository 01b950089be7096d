# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the members of this node for the check-up and for adopt. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import os
import re
from collections.abc import Sequence
from functools import partial
from typing import Optional, TypedDict

from ....catalogue.facts import NODE_PARTS
from ....catalogue.peers import limit_keys
from ....catalogue.reader import Reader
from ....host import systemd
from ....host.accounts import Account, acting_as
from ....host.claims import check_plain_paths
from ....host.exported_files import describe_undecoded
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.process import HostError
from ....host.process_table import describe_stopped_unit
from ....parsing.text import has_undecoded
from ..config.replies import NodeLine, parse_nodes
from ..rules.shards import RedisMember
from ..types import State
from .former import find_obstacles, list_new_paths, read_former_settings
from .found import FoundInstance, list_instances, list_linked
from .instance import read_instance
from .local import read_saved_nodes
from .members import list_members
from .resp import CommandError
from .state import build_state

_PACKAGE_UNITS = [
    f"{parent}/systemd/system/{flavour}{suffix}.service"
    for parent in ("/lib", "/usr/lib")
    for flavour in ("redis", "valkey")
    for suffix in ("", "-server", "-server@")
]


class Export(TypedDict):
    """What adopt needs of one instance. Contains secrets."""

    obstacles: list[str]
    #: its files as one text, and the replies to CONFIG GET and ACL LIST
    config: str
    values: dict[str, str]
    users: list[str]
    password: str
    binary: str
    user: str
    unit: dict[str, str]
    #: the names of the settings in its unit, without those that the package brings
    unit_settings: list[str]
    #: where its keys are copied to, or ''
    new_dir: str


def find_states(node: Inspector) -> list[State]:
    """Return a state for each instance that is in a cluster. Those of different accounts may have the same port."""
    states = []
    for instance in list_instances(node):
        read = partial(_read_member, node, instance)
        states.append(node.examine(instance.running or describe_stopped_unit(instance.unit, instance.account), read))
    return [state for state in states if state]


def _read_member(node: Inspector, instance: FoundInstance) -> Optional[State]:
    for _user, password in instance.list_logins():
        node.hide(password)
    state = read_instance(node, instance, NODE_PARTS, keeps_gossip=True)
    answered = parse_nodes(state["gossip"]["nodes"]) if state["gossip"] else ()
    lines = answered or instance.read_nodes() or read_open_nodes(instance.pid, instance.account)
    if (state["running"] or not instance.is_proven) and not any(line.is_myself for line in lines):
        raise HostError("; ".join([*state["not_checked"], "nothing shows that it is a member of a cluster"]))
    state["id"] = next((line.id for line in lines if line.is_myself), "")
    state["keys"] = _list_keys(instance, lines)
    is_serving = bool(state["slots"]) and state["is_cluster_ok"]
    # One that has left its cluster, or has never joined one, serves no client.
    if len(lines) > 1 or is_serving or (instance.pid and not state["running"]):
        return {**build_state({str(instance.port): state}), "parts": list(NODE_PARTS)}
    return None


def _list_keys(instance: FoundInstance, lines: Sequence[NodeLine]) -> list[str]:
    """A user's process joins the members of another account only if these have a link to its bus port."""
    keys = limit_keys([line.id for line in lines], instance.account.name, is_proven=instance.is_proven)
    if instance.pid:
        for line in lines:
            for address in list_linked([line]):
                if instance.is_proven or (line.is_myself and address in instance.endpoints):
                    host = os.uname().nodename if address.startswith(("127.", "::1")) else ""
                    keys.append(f"{line.id} at {address} {host}")
    return keys


def read_open_nodes(pid: int, account: Account) -> Sequence[NodeLine]:
    """Return the members in the file that a server keeps locked. That needs neither its redis.conf nor a login."""
    for link in glob.glob(f"/proc/{pid}/fd/*"):
        with contextlib.suppress(OSError):
            path = os.readlink(link).removesuffix(" (deleted)")
            with acting_as(account):
                if path.endswith(".conf") and (lines := read_saved_nodes(*os.path.split(path))):
                    return lines
    return ()


def read_export(node: Inspector, member: RedisMember) -> Export:
    """Return the settings and the secrets of an instance. Raises HostError, OSError."""
    for instance in list_instances(node):
        if instance.running and instance.pid == member.pid:
            return node.examine_or_raise(instance.running, partial(_read_export, node, instance))
    raise HostError(f"the instance at port {member.instance} does not run. Start it")


def _read_export(node: Inspector, instance: FoundInstance) -> Export:
    if not instance.is_foreign:
        raise HostError("the role redis_cluster manages this instance already")
    check_plain_paths([instance.program])
    for name in instance.config.names:
        # Of a user, only the hashes of the passwords are kept.
        if name != "user" and (line := instance.config.find(name)) and line.path and has_undecoded(line.value):
            raise HostError(describe_undecoded(f"{line.path}:{line.line}"))
    try:
        settings, password = read_former_settings(instance)
    except CommandError as error:
        raise HostError(f"the role needs a login with all rights: {error}") from None
    config = instance.config
    config = config.extend({name: config.resolve(config.get(name)) for name in config.tls_file_directives})
    return Export(
        obstacles=list(find_obstacles(node.run, instance, settings)),
        config="\n".join(directive.format() for directive in config.directives),
        values=dict(settings.values),
        users=list(settings.users),
        password=password,
        binary=instance.program,
        user=instance.account.name,
        unit=dict(systemd.read_unit(node.run, instance.unit, "LimitNOFILE", "MemoryMax")) if instance.unit else {},
        unit_settings=list_changed_settings(instance.read_unit_text(node.run), _read_package_units()),
        new_dir=list_new_paths(instance).get("dir", ""),
    )


def list_changed_settings(unit_text: str, package_text: str) -> list[str]:
    """Return the names of the settings of a unit that the unit of the package does not have with that value."""
    unchanged = set(package_text.splitlines())
    return [line.partition("=")[0].strip() for line in re.findall(r"(?m)^\w+ *=.*", unit_text) if line not in unchanged]


def _read_package_units() -> str:
    return "\n".join(map(read_text, _PACKAGE_UNITS))


READER = Reader(find_states, list_members, read_export)
