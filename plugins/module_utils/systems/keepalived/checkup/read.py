# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds keepalived on a node."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterator
from typing import Optional

from ....checkup.node import Node
from ....checkup.rule import FoundCluster
from ....checkup.types import Member
from ....host import systemd
from ....host.files import read_text
from ....host.process_table import Process, describe_stopped_unit, read_program
from ....host.scripts import find_missing_interpreter
from ....host.trust import describe_unsafe_files, find_unsafe_part
from ....pipeline.clients import list_web_sockets
from ..config_test import describe_unsafe_includes, has_user, parse_test_output
from ..dump import remove_new_dumps
from ..exposure import list_exposures
from ..options import DEFAULT_CONFIG_DIR, parse_options
from ..parser import Document, Statement, find_all, get_value, merge_blocks, parse_config, walk_statements
from ..preprocessor import read_matching_files
from ..routers import get_location, list_passwords, list_vips
from ..state import read_state
from ..types import FileSummary, State
from ..validate import describe_file, find_blocked_scripts

NOTIFY_KEYWORDS = ("notify", "notify_master", "notify_backup", "notify_fault", "notify_stop")


class Details(FileSummary):
    """What the rules need. It has no password."""

    config_id: str
    binary: str
    #: None unless it runs in a unit, and reports its instances
    state: Optional[State]
    #: each keyword of ``global_defs`` -> its file and line
    global_keywords: dict[str, str]
    #: the instances with ``state MASTER``
    initial_masters: list[str]
    blocked_scripts: list[str]
    #: the checked units that do not start at boot
    disabled_services: list[str]


def read_members(node: Node) -> list[Member[Details]]:
    """Return each running keepalived; or the one that is installed and has a configuration."""
    processes = node.find_root_processes("keepalived")
    if not processes and shutil.which("keepalived"):
        processes = [describe_stopped_unit("keepalived.service")]
    members = [_read_member(node, process) for process in processes]
    if len(members) > 1:
        for member in members:
            member.instance = member.files[0]
    return [member for member in members if member.pid or member.vips]


def list_variables(cluster: FoundCluster[Details]) -> dict[str, str]:
    """Return the name of the unit, unless it is the usual one."""
    name = "".join(cluster.members[0].units).removesuffix(".service")
    return {} if name in ("", "keepalived") else {"keepalived_service_name": name}


def describe_member(node: Node, document: Document, path: str) -> Member[Details]:
    """Return what the files alone say."""
    for statement in walk_statements(document.statements):
        statement.location = os.path.join(os.path.dirname(path), statement.location)
    for password in list_passwords(document):
        node.hide(password)
    summary = describe_file(document, node.salt)
    routers = summary["routers"]
    instances = find_all(document.statements, "vrrp_instance")
    details: Details = {
        **summary,
        "config_id": "",
        "binary": "",
        "state": None,
        "global_keywords": {line.keyword: line.location for line in merge_blocks(document.statements, "global_defs")},
        "initial_masters": [entry.value for entry in instances if get_value(entry.block, "state").upper() == "MASTER"],
        "blocked_scripts": [],
        "disabled_services": [],
    }
    unicast = [
        sorted({router["unicast_src_ip"], *router["unicast_peers"]}) for router in routers if router["unicast_peers"]
    ]
    servers = walk_statements(find_all(document.statements, "virtual_server", "virtual_server_group"))
    routes = {
        f"virtual_routes of router {get_value(entry.block, 'virtual_router_id')}": node.digest(
            str(_list_route_targets(entry))
        )
        for entry in instances
    }
    return Member(
        details,
        keys=[*(vip for vip in list_vips(routers) if "fe80:" not in vip), *map(" ".join, unicast)],
        peers={peer: get_location(router, "unicast_peer") for router in routers for peer in router["unicast_peers"]},
        ports=["vrrp"] if routers else [],
        exposures=list_exposures(routers),
        vips=[address for router in routers for address in router["addresses"]],
        files=[path, *document.included_paths],
        shared={"virtual_server": node.digest(str(sorted(line.words for line in servers))), **routes},
        not_checked=list(summary["unreadable"]),
    )


def _read_member(node: Node, process: Process) -> Member[Details]:
    options = parse_options(process.arguments, f"{DEFAULT_CONFIG_DIR}/keepalived.conf")
    path = options.config_file
    binary = read_program(process.pid) or shutil.which("keepalived") or "keepalived"
    document = parse_config(read_text(path), path, options.config_id, read_matching_files)
    member = describe_member(node, document, path)
    member.pid = process.pid
    member.units = [process.unit] if process.unit else []
    details = member.details
    details["config_id"] = options.config_id
    details["binary"] = binary
    details["blocked_scripts"] = [*find_blocked_scripts(node.run, document), *check_scripts(document)]
    _ask_program(node, member, path)
    member.config_errors += details["file_errors"]
    local_addresses = {
        entry["address"] for name, entries in node.interfaces.items() for entry in entries if name != "lo"
    }
    held = [vip for vip in list_vips(details["routers"]) if vip in local_addresses]
    member.is_serving = bool(held)
    member.role = f"master of {', '.join(held)}" if held else "backup"
    if process.pid:
        with remove_new_dumps(process.pid):
            _add_state(node, member)
    return member


def _ask_program(node: Node, member: Member[Details], path: str) -> None:
    """Add the version of keepalived, and the result of its own test."""
    binary = member.details["binary"]
    config_id = member.details["config_id"]
    if not describe_unsafe_files([binary]):
        member.version = "".join(re.findall(r"Keepalived v([\d.]+)", "".join(node.run([binary, "--version"])[1:])))
    if reason := describe_unsafe_files([binary, path]) or describe_unsafe_includes(read_text(path), path, config_id):
        member.not_checked.append(f"keepalived tests its files as root, and {reason}")
    elif [int(number) for number in re.findall(r"\d+", member.version)] >= [2, 0, 7]:
        code, *outputs = node.run([binary, "--config-test", f"--config-id={config_id}", f"--use-file={path}"])
        member.config_errors = parse_test_output(code, "".join(outputs))
    else:
        member.not_checked.append("keepalived can test its files only since version 2.0.7")


def _add_state(node: Node, member: Member[Details]) -> None:
    name = "".join(member.units).removesuffix(".service") or "keepalived"
    state = read_state(node.run, {"service_name": name, "config_dir": os.path.dirname(member.files[0])})
    if not state["running"] or state["pid"] != member.pid:
        reason = state["problems"][0] if state["pid"] == member.pid else "it has no unit of its own"
        member.not_checked.append(f"keepalived does not report its instances and checks: {reason}")
        return
    member.details["state"] = state
    member.keys += [vip for vip in state["vips"] if "fe80:" not in vip]
    services = {name for offer in (*state["offers"], *state["standby_offers"]) for name in offer["listeners"]}
    for offer in (*state["offers"], *state["standby_offers"]):
        # A check such as curl does not name its web server.
        services.update(name for entry in list_web_sockets(offer) for name in entry["owners"])
    units = systemd.read_units(node.run, sorted(services), "UnitFileState")
    member.details["disabled_services"] = [
        name for name, unit in units.items() if unit.get("UnitFileState") == "disabled"
    ]


def check_scripts(document: Document) -> Iterator[str]:
    """Yield why notify scripts cannot run, and the scripts that enable_script_security forbids to root."""
    settings = merge_blocks(document.statements, "global_defs")
    default_user = get_value(settings, "script_user", "keepalived_script" if has_user("keepalived_script") else "root")
    notifications = find_all(walk_statements(document.statements), *NOTIFY_KEYWORDS)
    scripts = [(line, "".join(line.words[2:3]) or default_user) for line in notifications]
    for check in find_all(document.statements, "vrrp_script"):
        scripts += [(line, get_value(check.block, "user", default_user)) for line in find_all(check.block, "script")]
    if find_all(settings, "enable_script_security"):
        for line, user in scripts:
            if (
                user == "root"
                and (path := shutil.which(line.value.partition(" ")[0]))
                and (part := find_unsafe_part(path))
            ):
                yield f"{line.location}: keepalived would disable {path}, because others than root can change {part}"
    for line in notifications:
        if not (path := shutil.which(program := line.value.partition(" ")[0])):
            yield f"{line.location}: {program} is {'not executable' if os.path.exists(program) else 'missing'}"
        elif interpreter := find_missing_interpreter(path):
            yield f"{line.location}: {program} needs {interpreter}, which is missing"


def _list_route_targets(instance: Statement) -> list[str]:
    """Return the networks of its virtual_routes. Device and source may differ between the members."""
    lines = merge_blocks(instance.block, "virtual_routes")
    return sorted(word for line in lines for word in line.words if "/" in word or word.startswith("default"))
