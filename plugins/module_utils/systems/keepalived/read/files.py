# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part files of the facts: what a keepalived.conf says, and what the node finds wrong with it.

The step validate describes the rendered file by the same function as the reader describes the present one.
"""

from __future__ import annotations

import hmac
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.rules.configs import CONFIG_INVALID
from ....host.inspection import Inspector
from ....host.secret_lines import mask_after_keywords
from ..config.calls import is_for_one_node
from ..config.checks import find_maintenance_file, find_unchecked_instances
from ..config.errors import check_file
from ..config.header import NOT_SHARED, Header
from ..config.parser import Document, Statement, find_all, find_last, get_value, merge_blocks, walk_statements
from ..config.routers import list_passwords, read_routers
from ..config.virtual_servers import read_virtual_servers
from ..config.weights import read_weighted_checks
from ..types import Files, Line

#: What such a value says may be shown. All else might be a secret, such as the arguments of a script.
_PLAIN_VALUE = re.compile(r"[\w./:-]{1,40}")
#: Other rules compare these, or they name the devices of a node.
_NOT_COMPARED = (
    *NOT_SHARED,
    *("virtual_router_id", "version", "advert_int", "authentication", "virtual_ipaddress", "virtual_routes"),
    *("virtual_ipaddress_excluded", "virtual_server", "virtual_server_group", "track_interface", "mcast_src_ip"),
)


def describe_files(node: Inspector, document: Document, header: Header, findings: Collection[Finding] = ()) -> Files:
    """Return what the rules need. A keyed hash stands for each password, so equal passwords stay equal.

    ``findings`` are those of tests that have looked at the node.
    """
    for password in list_passwords(document):
        node.hide(password)
    routers, unreadable = read_routers(document)
    for router in routers:
        router["authentication"] = hmac.digest(node.salt.encode(), router["authentication"].encode(), "sha256").hex()
    global_defs = merge_blocks(document.statements, "global_defs")
    instances = find_all(document.statements, "vrrp_instance")
    errors = [replace(error, rule=CONFIG_INVALID.name) for error in check_file(document, routers)]
    return {
        "routers": routers,
        "has_dynamic_interfaces": find_last(global_defs, "dynamic_interfaces") is not None,
        "file_findings": [replace(entry, text=node.mask(entry.text)).to_data() for entry in (*errors, *findings)],
        "weighted_checks": read_weighted_checks(document),
        "maintenance_file": find_maintenance_file(document),
        "virtual_servers": read_virtual_servers(document),
        "unchecked_instances": find_unchecked_instances(document),
        "unreadable": [node.mask(entry) for entry in unreadable],
        "included_paths": list(document.included_paths),
        "global_keywords": {line.keyword: line.location for line in global_defs},
        "initial_masters": [entry.value for entry in instances if get_value(entry.block, "state").upper() == "MASTER"],
        "settings": dict(_list_settings(node, document.statements, "")),
        "shared": _describe_shared(node, document),
        "shared_hash": header.shared_hash,
        "is_edited": header.is_edited,
        "disabled_services": [],
    }


def _list_settings(node: Inspector, statements: Sequence[Statement], path: str) -> Iterator[tuple[str, Line]]:
    """Yield each line by a name such as ``global_defs/vrrp_garp_master_repeat``. An instance is named by its id."""
    for statement in statements:
        if statement.keyword in _NOT_COMPARED or is_for_one_node(statement):
            continue
        if statement.block:
            is_instance = statement.keyword == "vrrp_instance"
            name = get_value(statement.block, "virtual_router_id") if is_instance else statement.value
            yield from _list_settings(node, statement.block, f"{path}{statement.keyword}/{name}".rstrip("/") + "/")
            continue
        line = " ".join(statement.words)
        value = " ".join(statement.words[1:]) or "it"
        is_plain = bool(_PLAIN_VALUE.fullmatch(value)) and mask_after_keywords(line) == line == node.mask(line)
        shown = value if is_plain else node.digest(value)
        yield path + statement.keyword, Line(value=shown, location=statement.location, is_digest=not is_plain)


def _describe_shared(node: Inspector, document: Document) -> dict[str, Line]:
    """Return what clients lose in a failover if it differs."""
    servers = find_all(document.statements, "virtual_server", "virtual_server_group")
    lines = sorted(line.words for line in walk_statements(servers))
    location = servers[0].location if servers else ""
    shared = {"virtual_server": Line(value=node.digest(str(lines)) if lines else "", location=location, is_digest=True)}
    for instance in find_all(document.statements, "vrrp_instance"):
        # Device and source of a route may differ between the members.
        words = [word for line in merge_blocks(instance.block, "virtual_routes") for word in line.words]
        targets = " ".join(sorted(word for word in words if "/" in word or word.startswith("default")))
        name = f"vrrp_instance/{get_value(instance.block, 'virtual_router_id')}/virtual_routes"
        shared[name] = Line(value=targets, location=instance.location, is_digest=False)
    return shared
