# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts a pair of Linux-HA. The migration replaces the daemon, and keeps the files."""

from __future__ import annotations

import os
from collections.abc import Mapping

from ....catalogue.output import format_problem
from ....daemon.config.haresources import parse_haresources
from ....daemon.config.model import Address, Group
from ....daemon.directories import CONFIG_DIRECTORY
from ....pipeline.errors import raise_errors
from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..types import MARK, HeartbeatFacts

#: Plugins of cluster-glue take their password by its position. Also in comments.
_FENCE_PARAMETERS = r"(?im)^[# \t]*stonith_host[ \t]+\S+[ \t]+\S+[ \t]+(.+)$"


def list_variables(facts: HeartbeatFacts) -> dict[str, str]:
    """Return the directory, unless it is the usual one."""
    directory = os.path.dirname(facts.members[0].paths[0])
    return {} if directory == CONFIG_DIRECTORY else {"heartbeat_config_dir": directory}


def adopt_cluster(facts: HeartbeatFacts, exports: Mapping[str, dict[str, str]]) -> Adoption:
    """Return the variables. Raises ValidationError if the files have errors, or are the role's."""
    first = facts.members[0]
    members = {member.host: member for member in facts.members}
    errors = [
        f"{host}: {error}"
        for host, member in members.items()
        for error in (*map(format_problem, member.findings), *member.not_checked)
    ]
    errors += [f"{host}: the role heartbeat manages it already" for host in members if MARK in exports[host]["ha.cf"]]
    raise_errors(errors)
    adoption = Adoption("heartbeat", playbook="heartbeat_migrate", undo="heartbeat_migrate -e direction=back")
    key_id, method, *other_keys = exports[first.host]["keys"].split()
    adoption.variables.update(
        heartbeat_members=facts.hosts,
        heartbeat_keep_config=True,
        heartbeat_key_id=int(key_id),
        heartbeat_key_method=method,
    )
    if first.ports:
        adoption.variables["heartbeat_udpport"] = int(first.ports[0].partition("/")[2])
    adoption.variables.update(list_variables(facts))
    names = {host: member.aliases[0] for host, member in members.items()}
    # By default, a node has its name in the inventory.
    if any(host.lower() != name for host, name in names.items()):
        adoption.set_by_host("heartbeat_node_name", names)
    starts_at_boot = {
        host: any(facts.machines[host]["starts_at_boot"][unit] for unit in member.units)
        for host, member in members.items()
    }
    adoption.set_by_host("heartbeat_enabled", starts_at_boot)
    templates = {
        host: adoption.add_template(f"{host}/ha.cf", exports[host]["ha.cf"], _FENCE_PARAMETERS) for host in members
    }
    adoption.set_by_host("heartbeat_config_template", templates)
    adoption.comments = {
        "heartbeat_keep_config": "The files on the nodes stay. The variables for them count only if you replace this",
        "heartbeat_enabled": "As it was: after a boot, you start heartbeat by hand",
        "heartbeat_key_method": "As it was. When no C daemon is left, sha256 is the better one",
    }
    adoption.corrected = ["service-starts-at-boot", "vips-leave-together"]
    text = exports[first.host]["haresources"]
    groups = parse_haresources(text, tuple(first.labels)).groups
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
