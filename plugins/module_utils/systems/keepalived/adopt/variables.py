# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts a keepalived group: as variables if they can say all of it, otherwise with its files as templates."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ....catalogue.facts import Machine
from ....host.secret_lines import mask_after_keywords
from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..config.header import parse_header
from ..config.parser import Document, find_all, merge_blocks, parse_config, walk_statements
from ..config.routers import Router, get_location
from ..read.members import KeepalivedMember
from ..read.scripts import NOTIFY_KEYWORDS
from ..types import Export, Files, KeepalivedFacts, State
from .declare import declare_file

_PASSWORD = r'auth_pass[ \t]+(?:"([^"\n]*)"|([^\s}]+))'  # noqa: S105 - a pattern
#: Other blocks have to come before the instances, or are too large for ``keepalived_extra``.
_DECLARED_BLOCKS = ("global_defs", "vrrp_script", "vrrp_instance", "vrrp_sync_group")


@dataclass(frozen=True)
class _Daemon:
    """One member, with all that was read of it."""

    member: KeepalivedMember
    state: State
    files: Files
    machine: Machine
    export: Export
    document: Document


def list_variables(facts: KeepalivedFacts) -> dict[str, str]:
    """Return the name of the unit, unless it is the usual one."""
    name = "".join(facts.members[0].units).removesuffix(".service")
    return {} if name in ("", "keepalived") else {"keepalived_service_name": name}


def adopt_cluster(facts: KeepalivedFacts, exports: Mapping[str, Export]) -> Adoption:
    """Return the variables. Raises ValidationError if the role could not take the group over."""
    raise_errors(
        f"{member.host}: {error}" for member in facts.members if (error := _check_member(member, exports[member.label]))
    )
    daemons = {member.host: _collect_daemon(facts, member, exports[member.label]) for member in facts.members}
    priorities: dict[str, dict[str, int]] = {}
    for host, daemon in daemons.items():
        for router in daemon.files["routers"]:
            priorities.setdefault(router["name"], {})[host] = router["priority"]
    obstacle = _find_obstacle(list(daemons.values()), priorities)
    adoption = Adoption("keepalived", first_run={"keepalived_replace_config": "true"})
    variables = {}
    for host, daemon in daemons.items():
        variables[host] = _describe_daemon(facts, daemon)
        if obstacle:
            template = adoption.add_template(f"{host}/keepalived.conf", daemon.export["text"], _PASSWORD)
            variables[host]["config_template"] = template
        else:
            hostname = daemon.machine["hostname"]
            variables[host].update(
                declare_file(adoption, daemon.document, daemon.files["routers"], priorities, hostname)
            )
        adoption.notes += _list_notes(daemon, is_template=bool(obstacle))
    for name in variables[facts.hosts[0]]:
        values = {host: host_variables[name] for host, host_variables in variables.items()}
        # The default of the router id is the name in the inventory.
        if name != "router_id" or any(value != host for host, value in values.items()):
            adoption.set_by_host(f"keepalived_{name}", values)
    adoption.comments = {
        "keepalived_sandbox_enabled": "Off, because your scripts may need more than the sandbox allows",
        "keepalived_script_security_enabled": "Off, as it was: root runs scripts that other users can change",
        "keepalived_script_user": "As it was. Scripts that need no root should run as another user",
    }
    adoption.notes += [
        f"keepalived.conf is your template, because {obstacle}. So drain, move and rotate are not available"
        if obstacle
        else "keepalived.conf loses its comments, and gets promote_secondaries, vrrp_higher_prio_send_advert "
        "and the switch for keepalived_drain. "
        "The highest priority gets state MASTER, unless it has nopreempt or preempt_delay",
        "Your check and notify scripts stay on the nodes, and are not managed. For their sake, the sandbox is off",
        *([] if obstacle else ["Notify scripts in the variables run through steadfast-run, which notes their result"]),
        "The first run sets ip_nonlocal_bind, lets systemd restart a crashed daemon, and restarts each node once",
    ]
    adoption.corrected = [] if obstacle else ["vips-leave-together"]
    return adoption


def _check_member(member: KeepalivedMember, export: Export) -> str:
    if parse_header(export["text"]).shared_hash:
        return "the role keepalived manages it already. Use the inventory that it was built with"
    if member.instance or not member.units:
        return "the role manages one keepalived on a host, in a unit. Start it by systemctl first"
    unreadable = member.files["unreadable"] if member.files else []
    return "; ".join(f"{entry}. Correct that line first" for entry in unreadable)


def _collect_daemon(facts: KeepalivedFacts, member: KeepalivedMember, export: Export) -> _Daemon:
    if member.runtime is None or member.files is None:
        raise ValidationError(f"{member.host}: keepalived could not be read. steadfast.ha.checkup says why")
    state = member.runtime
    document = parse_config(export["text"], member.paths[0], state["config_id"], export["includes"].__getitem__)
    return _Daemon(member, state, member.files, facts.machines[member.host], export, document)


def _describe_daemon(facts: KeepalivedFacts, daemon: _Daemon) -> dict[str, Value]:
    global_defs = merge_blocks(daemon.document.statements, "global_defs")
    users = [" ".join(line.words[1:]) for line in find_all(global_defs, "script_user")]
    unit = daemon.member.units[0]
    return {
        "members": facts.hosts,
        "service_name": unit.removesuffix(".service"),
        "binary": daemon.state["binary"],
        "config_dir": os.path.dirname(daemon.member.paths[0]),
        "enabled": daemon.machine["starts_at_boot"][unit],
        "sandbox_enabled": False,
        "script_user": (users or [daemon.export["script_user"]])[-1],
    }


def _list_notes(daemon: _Daemon, *, is_template: bool) -> list[str]:
    remark = "is in the variables now. It stays, and is no longer read"
    if is_template:
        remark = "stays in use, and is not managed"
    notes = [f"{path} {remark}" for path in daemon.member.paths[1:]]
    if options := [word for word in daemon.export["options"] if word not in ("-n", "--dont-fork")]:
        notes.append(f"The options {' '.join(options)} stay only if the unit reads them from its file of options")
    return notes


def _find_obstacle(daemons: Sequence[_Daemon], priorities: Mapping[str, Mapping[str, int]]) -> str:
    """Return something that the variables cannot say, or ''."""
    for daemon in daemons:
        for router in daemon.files["routers"]:
            if len(priorities[router["name"]]) < len(daemons):
                return f"{router['name']} has other names on other hosts"
            if len(set(priorities[router["name"]].values())) < len(daemons):
                return f"{router['name']} has equal priorities"
            if _is_odd(router):
                return f"of the instance at {get_location(router)}"
        statements = daemon.document.statements
        if blocks := [block for block in statements if block.keyword not in _DECLARED_BLOCKS]:
            return f"of {blocks[0].keyword} at {blocks[0].location}"
        for line in walk_statements(statements):
            text = " ".join(line.words)
            is_vaulted = line.keyword in ("auth_pass", "auth_type", "script", *NOTIFY_KEYWORDS)
            has_secret = not is_vaulted and mask_after_keywords(text) != text
            has_options = line.keyword == "unicast_peer" and any(peer.words[1:] for peer in line.block)
            is_reversed = line.keyword == "track_script" and any(entry.words[3:] for entry in line.block)
            is_fraction = line.keyword == "preempt_delay" and not line.value.isdecimal()
            if has_secret or is_fraction or has_options or is_reversed or "\\" in text:
                return f"of {line.keyword} at {line.location}"
    return ""


def _is_odd(router: Router) -> bool:
    has_source_only = "unicast_src_ip" in router["locations"] and not router["unicast_peers"]
    return has_source_only or not router["interface"] or len({":" in vip for vip in router["virtual_ipaddress"]}) != 1
