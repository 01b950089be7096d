# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reader: reads the facts of one node, for verify and for a check-up. Changes nothing."""

from __future__ import annotations

import glob
import os
from collections.abc import Collection

from ....catalogue.facts import Part
from ....host import systemd
from ....host.mounts import is_in_memory
from ....host.start_programs import read_start_programs
from ....parsing.text import TextError, check_utf8
from ..config.files import describe_files
from ..config.parser import find_errors, parse_settings
from ..config.schema import to_list
from ..config.view import NodeView, View
from ..config.yaml_reader import read_entries
from ..types import FileError, Files, NodeState
from .local import LocalNode, read_version
from .slow import read_slow
from .storage import find_unwritable
from .view import find_unreachable_members


def read_facts(node: LocalNode, view: NodeView, parts: Collection[Part], *, is_found: bool = False) -> NodeState:
    """Return the facts of a node, with its view of the cluster. The caller adds the part machine. Raises OSError.

    ``is_found``: whether a check-up has found the node. Otherwise the operator has named it.
    """
    server = node.server
    # Any user can start a process that names other machines.
    may_probe = not is_found or (server is not None and server.is_proven)
    is_running = view["running"]
    is_master = view["master"] == view["name"]
    if server:
        unit = server.unit
        pid = server.pid
    else:
        unit = node.service.unit_name if node.unit.get("LoadState") in ("loaded", "masked") else ""
        pid = systemd.get_main_pid(node.unit)
    state: NodeState = {
        **view,  # type: ignore[typeddict-item]  # the caller adds parts and machine
        "problems": [],
        "manual_stop": "" if is_running else node.describe_manual_stop(),
        "pid": pid if is_running else 0,
        "unit": unit,
        "version": read_version(node.home),
        "keys": [],
        "instance": "",
        "is_listening": bool(node.http_sockets),
        "is_login_guessed": is_found,
        "is_leaving": False,
        "log": "",
        "not_checked": list(node.not_checked),
        "start_programs": [read_start_programs(node.run, unit)] if unit and is_running else [],
        "neighbours": _list_neighbours(view) if server else [],
        "unreachable_members": find_unreachable_members(view) if may_probe else {},
        "unwritable_repositories": find_unwritable(node) if "files" in parts and view["master"] else {},
        "unreplicated_patterns": [],
        "write_error": "",
        "files": _read_files(node, view) if "files" in parts and os.path.exists(node.config_file) else None,
        "slow": read_slow(node, may_write=is_master and not is_found) if "slow" in parts and view["master"] else None,
    }
    return state


def _list_neighbours(view: View) -> list[str]:
    addresses = {name: transport.rpartition(":")[0] for name, transport in view["transports"].items()}
    node_address = addresses.pop(view["name"], "")
    return sorted(name for name, address in addresses.items() if address == node_address)


def _read_files(node: LocalNode, view: View) -> Files:
    path = node.config_file
    text = node.read_file(path)
    # The options that the role gives are for one start.
    has_role_options = node.server and systemd.REVISION in node.server.environment
    settings = parse_settings(text) if has_role_options else node.settings
    try:
        check_utf8(text)
        entries = read_entries(text)
        errors = find_errors(entries)
    except TextError as error:
        entries = []
        errors = [(error.line, str(error))]
    places = {"": path, **{name: f"{path}:{line}" for name, line, _value in entries}}
    files = describe_files(settings, places, read_version(node.home), view["cluster_settings"])
    certificates = [
        os.path.join(node.config_dir, certificate)
        for name, value in settings.items()
        if name.endswith((".ssl.certificate", ".ssl.certificate_authorities", ".pemcert_filepath"))
        for certificate in to_list(value)
    ]
    return {
        **files,
        "errors": [*files["errors"], *(FileError(location=f"{path}:{line}", text=text) for line, text in errors)],
        "address": view["transports"].get(view["name"], "").rpartition(":")[0].strip("[]"),
        "plugins": sorted(map(os.path.basename, glob.glob(f"{node.home}/plugins/*"))),
        "in_memory": list(filter(is_in_memory, node.data_dirs)),
        "paths": [path, f"{node.config_dir}/jvm.options", *glob.glob(f"{node.config_dir}/jvm.options.d/*.options")],
        "certificates": list(filter(node.can_read, certificates)),
    }
