# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts a pair of Linux-HA. The migration replaces the daemon, and keeps the files."""

from __future__ import annotations

from collections.abc import Mapping

from ....catalogue.facts import Member
from ....catalogue.rule import FoundCluster
from ....daemon.config.authkeys import parse_authkeys
from ....daemon.config.haresources import parse_haresources
from ....daemon.config.model import Address, Group
from ....host.files import read_text
from ....host.inspection import Node
from ....pipeline.adoption import Adoption, Value
from ....pipeline.errors import raise_errors
from ..config import MARK
from .read import Details, list_variables

#: Plugins of cluster-glue take their password by its position. Also in comments.
_FENCE_PARAMETERS = r"(?im)^[#\s]*stonith_host[ \t]+\S+[ \t]+\S+[ \t]+(.+)$"


def read_export(_node: Node, member: Member[Details]) -> dict[str, str]:
    """Return ha.cf, haresources, and id and method of each key, the signing one first. The secrets stay here."""
    directory = member.details["directory"]
    keyring = parse_authkeys(read_text(f"{directory}/authkeys")).keyring
    keys = sorted(keyring.keys, key=lambda key: key.id != keyring.active) if keyring else []
    files = {name: read_text(f"{directory}/{name}") for name in ("ha.cf", "haresources")}
    return {**files, "keys": " ".join(f"{key.id} {key.method.value}" for key in keys)}


def adopt_cluster(cluster: FoundCluster[Details], exports: Mapping[str, dict[str, str]]) -> Adoption:
    """Return the variables. Raises ValidationError if the files have errors, differ, or are the role's."""
    first = cluster.members[0]
    members = {member.host: member for member in cluster.members}
    errors = [
        f"{host}: {error}" for host, member in members.items() for error in (*member.config_errors, *member.not_checked)
    ]
    errors += [f"{host}: the role heartbeat manages it already" for host in members if MARK in exports[host]["ha.cf"]]
    errors += [
        f"{path} differs between {first.host} and {host}. Make them equal first"
        for host, member in members.items()
        for path, digest in member.shared.items()
        if first.shared.get(path) != digest
    ]
    raise_errors(errors)
    adoption = Adoption("heartbeat", playbook="heartbeat_migrate", undo="heartbeat_migrate -e direction=back")
    key_id, method, *other_keys = exports[first.host]["keys"].split()
    adoption.variables.update(
        heartbeat_members=cluster.hosts,
        heartbeat_keep_config=True,
        heartbeat_key_id=int(key_id),
        heartbeat_key_method=method,
    )
    if first.ports:
        adoption.variables["heartbeat_udpport"] = int(first.ports[0].partition("/")[2])
    adoption.variables.update(list_variables(cluster))
    for host, member in members.items():
        adoption.host_variables[host] = {
            "heartbeat_node_name": member.details["node"],
            "heartbeat_enabled": any(cluster.machines[host]["starts_at_boot"][unit] for unit in member.units),
            "heartbeat_config_template": adoption.add_template(
                f"{host}/ha.cf", exports[host]["ha.cf"], _FENCE_PARAMETERS
            ),
        }
    text = exports[first.host]["haresources"]
    groups = parse_haresources(text, tuple(first.details["nodes"])).groups
    if all(map(_is_declarable, groups)):
        adoption.variables["heartbeat_vip_groups"] = list(map(_declare_group, groups))
    else:
        adoption.variables["heartbeat_haresources_template"] = adoption.add_template("haresources", text)
    adoption.notes += [
        "The migration replaces the C daemon, and keeps all files. Its plan says what becomes of each line",
        "The key, and your scripts in resource.d, stay on the nodes",
        "To let the role write the files later, rename heartbeat_keep_config to heartbeat_replace_config, and run "
        "steadfast.ha.heartbeat" + (". That drops the keys that do not sign" if other_keys else ""),
    ]
    return adoption


def _is_declarable(group: Group) -> bool:
    """The role's template writes the addresses first, with one agent. Arguments of services may have secrets."""
    is_plain = all(address.text.startswith(("IPaddr::", "IPv6addr::")) for address in group.addresses())
    has_arguments = any(service.arguments for service in group.services())
    return is_plain and not has_arguments and group.resources == (*group.addresses(), *group.services())


def _declare_group(group: Group) -> Value:
    services = [service.name for service in group.services()]
    return {"node": group.preferred, "addresses": list(map(_declare_address, group.addresses())), "services": services}


def _declare_address(address: Address) -> Value:
    entry: dict[str, Value] = {
        "ip": address.bare_ip(),
        "prefix": address.prefix,
        "device": address.device,
        "broadcast": address.broadcast,
    }
    return {name: value for name, value in entry.items() if value}
