# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts a keepalived group: as variables if they can say all of it, otherwise with its files as templates."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from typing import TypedDict

from ....checkup.adoption import Adoption, Value
from ....checkup.node import Node
from ....checkup.rule import FoundCluster
from ....checkup.types import Member
from ....host.files import read_text
from ....host.process import read_arguments
from ....host.secret_lines import mask_after_keywords
from ....pipeline.errors import raise_errors
from ..config_test import has_user
from ..header import parse_header
from ..parser import Document, Statement, find_all, get_value, merge_blocks, parse_config, walk_statements
from ..preprocessor import read_matching_files
from ..routers import Router, get_location
from ..rules import check_agreement
from .read import NOTIFY_KEYWORDS, Details

_PASSWORD = r'auth_pass[ \t]+(?:"([^"\n]*)"|([^\s}]+))'  # noqa: S105 - a pattern
#: keywords of an instance for which the role's template writes lines of its own
_DECLARED = (
    *("state", "interface", "virtual_router_id", "version", "priority", "advert_int", "nopreempt", "native_ipv6"),
    *("unicast_src_ip", "unicast_peer", "authentication", "virtual_ipaddress", "promote_secondaries"),
    "track_script",
)
#: Other blocks have to come before the instances, or are too large for ``keepalived_extra``.
_DECLARED_BLOCKS = ("global_defs", "vrrp_script", "vrrp_instance", "vrrp_sync_group")


class Export(TypedDict):
    """The files of one node, with their secrets."""

    text: str
    #: the pattern of each include -> path and text of its files
    includes: dict[str, list[tuple[str, str]]]
    #: the user of the scripts if the file names none
    script_user: str
    options: list[str]


def read_export(_node: Node, member: Member[Details]) -> Export:
    """Return the files of a member."""
    text = read_text(member.files[0])
    includes = dict[str, list[tuple[str, str]]]()
    parse_config(
        text,
        member.files[0],
        member.details["config_id"],
        lambda pattern: includes.setdefault(pattern, list(read_matching_files(pattern))),
    )
    user = "keepalived_script" if has_user("keepalived_script") else "root"
    return {"text": text, "includes": includes, "script_user": user, "options": read_arguments(member.pid)[1:]}


def adopt_cluster(cluster: FoundCluster[Details], exports: Mapping[str, Export]) -> Adoption:
    """Return the variables. Raises ValidationError if the role could not take the group over."""
    members = {member.host: member for member in cluster.members}
    adoption = Adoption("keepalived")
    raise_errors(
        f"{member.host}: {error}"
        for member in cluster.members
        if (error := _check_member(member, exports[member.label]))
    )
    raise_errors(check_agreement({host: member.details["routers"] for host, member in members.items()}))
    documents = {host: _parse_export(member, exports[host]) for host, member in members.items()}
    obstacle = _find_obstacle(cluster, documents)
    variables = {}
    for host, member in members.items():
        global_defs = merge_blocks(documents[host].statements, "global_defs")
        users = [" ".join(line.words[1:]) for line in find_all(global_defs, "script_user")]
        variables[host] = {
            "members": cluster.hosts,
            "replace_config": True,
            "service_name": member.units[0].removesuffix(".service"),
            "binary": member.details["binary"],
            "config_dir": os.path.dirname(member.files[0]),
            "enabled": cluster.machines[host]["starts_at_boot"][member.units[0]],
            "sandbox_enabled": False,
            "script_user": (users or [exports[host]["script_user"]])[-1],
            **(
                {"config_template": adoption.add_template(f"{host}/keepalived.conf", exports[host]["text"], _PASSWORD)}
                if obstacle
                else _declare_file(adoption, cluster, member, documents[host])
            ),
        }
        remark = (
            "stays in use, and is not managed"
            if obstacle
            else "is in the variables now. It stays, and is no longer read"
        )
        adoption.notes += [f"{path} {remark}" for path in member.files[1:]]
        if options := [word for word in exports[host]["options"] if word not in ("-n", "--dont-fork")]:
            adoption.notes.append(
                f"The options {' '.join(options)} stay only if the unit reads them from its file of options"
            )
    for name in variables[cluster.hosts[0]]:
        adoption.set_by_host(f"keepalived_{name}", {host: own[name] for host, own in variables.items()})
    adoption.notes += [
        f"keepalived.conf is your template, because {obstacle}. So drain, move and rotate are not available"
        if obstacle
        else "keepalived.conf loses its comments, and gets promote_secondaries and the switch for keepalived_drain. "
        "The highest priority gets state MASTER, unless it has nopreempt or preempt_delay",
        "Your check and notify scripts stay on the nodes, and are not managed. For their sake, the sandbox is off",
        "The first run sets ip_nonlocal_bind, lets systemd restart a crashed daemon, and restarts each node once",
    ]
    return adoption


def _check_member(member: Member[Details], export: Export) -> str:
    if parse_header(export["text"]).shared_hash:
        return "the role keepalived manages it already. Use the inventory that it was built with"
    if member.instance or not member.units:
        return "the role manages one keepalived on a host, in a unit. Start it by systemctl first"
    unreadable = [f"{entry}. Correct that line first" for entry in member.details["unreadable"]]
    return "; ".join([*unreadable, *member.details["file_errors"]])


def _parse_export(member: Member[Details], export: Export) -> Document:
    return parse_config(export["text"], member.files[0], member.details["config_id"], export["includes"].__getitem__)


def _find_obstacle(cluster: FoundCluster[Details], documents: Mapping[str, Document]) -> str:
    """Return something that the variables cannot say, or ''."""
    for member in cluster.members:
        for router in member.details["routers"]:
            if len(set(_list_priorities(cluster, router).values())) < len(cluster.hosts):
                return f"{router['name']} has equal priorities"
            is_odd = "unicast_src_ip" in router["locations"] and not router["unicast_peers"]
            if is_odd or not router["interface"] or len({":" in vip for vip in router["virtual_ipaddress"]}) != 1:
                return f"of the instance at {get_location(router)}"
        statements = documents[member.host].statements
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


def _list_priorities(cluster: FoundCluster[Details], router: Router) -> dict[str, int]:
    pairs = ((member.host, own) for member in cluster.members for own in member.details["routers"])
    return {host: own["priority"] for host, own in pairs if own["name"] == router["name"]}


def _declare_file(
    adoption: Adoption, cluster: FoundCluster[Details], member: Member[Details], document: Document
) -> dict[str, Value]:
    global_defs = merge_blocks(document.statements, "global_defs")
    routers = member.details["routers"]
    bodies = [instance.block for instance in find_all(document.statements, "vrrp_instance")]
    return {
        "router_id": get_value(global_defs, "router_id", cluster.machines[member.host]["hostname"]),
        "script_security_enabled": bool(find_all(global_defs, "enable_script_security")),
        "global_extra": _format_lines(global_defs, "router_id", "script_user", "enable_script_security"),
        "scripts": [
            {
                "name": script.value,
                "command": adoption.hide_secrets(
                    " ".join(word for line in find_all(script.block, "script")[-1:] for word in line.words[1:])
                ),
                "interval": get_value(script.block, "interval", "1"),
                "extra": adoption.hide_secrets(_format_lines(script.block, "script", "interval")),
            }
            for script in find_all(document.statements, "vrrp_script")
        ],
        "instances": [_declare_instance(adoption, cluster, router, body) for router, body in zip(routers, bodies)],
        "addresses": {router["name"]: router["unicast_src_ip"] for router in routers if router["unicast_src_ip"]},
        "extra": adoption.hide_secrets(
            _format_lines(document.statements, "global_defs", "vrrp_script", "vrrp_instance")
        ),
    }


def _declare_instance(
    adoption: Adoption, cluster: FoundCluster[Details], router: Router, body: Sequence[Statement]
) -> Value:
    authentication = merge_blocks(body, "authentication")
    auth_type = get_value(authentication, "auth_type")
    password = get_value(authentication, "auth_pass")
    delay = get_value(body, "preempt_delay")
    has_delay = delay.isdecimal() and router["preempts"] and get_value(body, "state").upper() != "MASTER"
    optional: dict[str, Value] = {
        "auth": auth_type and password and {"type": auth_type, "password": adoption.add_secret("password", password)},
        "track_scripts": list(map(_declare_tracked, merge_blocks(body, "track_script"))),
        "preempt_delay": has_delay and int(delay),
        "extra": adoption.hide_secrets(_format_lines(body, *_DECLARED, *["preempt_delay"] * has_delay)),
    }
    return {
        "name": router["name"],
        "interface": router["interface"],
        "virtual_router_id": router["virtual_router_id"],
        "version": router["version"],
        "mode": "unicast" if router["unicast_peers"] else "multicast",
        "advert_interval": router["advert_int"],
        "priorities": _list_priorities(cluster, router),
        # keepalived ignores nopreempt beside state MASTER.
        "preempt": router["preempts"] or get_value(body, "state").upper() == "MASTER",
        "addresses": [
            {"ip": line.keyword, **({"options": " ".join(line.words[1:])} if line.words[1:] else {})}
            for line in merge_blocks(body, "virtual_ipaddress")
        ],
        **{name: value for name, value in optional.items() if value},
    }


def _declare_tracked(line: Statement) -> Value:
    return {"name": line.keyword, "weight": line.words[2]} if line.words[2:] else line.keyword


def _format_lines(statements: Sequence[Statement], *skipped: str) -> str:
    """Return statements as keepalived reads them, except for some keywords."""
    lines = []
    for statement in statements:
        if statement.keyword not in skipped:
            text = " ".join(word if re.fullmatch(r"[^\s#!{}]+", word) else f'"{word}"' for word in statement.words)
            block = [f"    {line}" for line in _format_lines(statement.block).splitlines()]
            lines += [f"{text} {{", *block, "}"] if block else [text]
    return "\n".join(lines)
