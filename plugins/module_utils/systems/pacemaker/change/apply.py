# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the files that make a machine a member of a cluster, or sets them aside. All raise HostError and OSError."""

from __future__ import annotations

import base64
import glob
import os
import stat
import time

from ....host.copies import copy_file, copy_tree
from ....host.deletion import remove_file
from ....host.files import read_bytes, read_text, write_atomically
from ....host.ownership import set_owner
from ....host.paths import make_directories, open_directory
from ....host.process_table import read_processes
from ....host.systemd import mark_stop, systemctl
from ..config import daemons
from ..config.cib.elements import to_text
from ..config.cib.rename import rename_nodes
from ..config.corosync.file import is_managed
from ..config.corosync.parser import index_nodes, parse_config
from ..config.layout import Layout, get_cib_path, get_config_path, get_key_path, get_pcs_tokens_path
from ..read.cli import Cli, read_cib_from_disk


def write_files(layout: Layout, content: str, authkey: str) -> tuple[bool, list[str]]:
    """Write corosync.conf and the key (base64). Return whether anything has changed, and the dated copies."""
    config_path = get_config_path(layout)
    key_path = get_key_path(layout)
    copies = [] if is_managed(read_text(config_path)) else make_dated_copies(config_path, key_path)
    copies += rename_nodes_on_disk(layout, content)
    if not os.path.isdir(layout["cib_dir"]):
        make_directories(layout["cib_dir"], 0o750)
        set_owner(layout["cib_dir"], layout["user"], layout["user_group"], 0o750)
    changed = bool(copies)
    for path, data, mode in ((key_path, base64.b64decode(authkey), 0o400), (config_path, content.encode(), 0o644)):
        if not os.path.exists(path) or read_bytes(path) != data:
            write_atomically(path, data, mode)
            changed = True
    return changed, copies


def rename_nodes_on_disk(layout: Layout, content: str) -> list[str]:
    """Give the CIB on disk the node names of a corosync.conf, if Pacemaker is stopped. Return the backups."""
    cib = read_cib_from_disk(layout)
    path = get_cib_path(layout)
    names = {str(node_id): node.name for node_id, node in index_nodes(parse_config(content).keys).items()}
    is_stopped = "pacemaker-based" in daemons.find_missing_daemons(
        daemons.list_programs(read_processes(), layout["user"])
    )
    if cib is None or not is_stopped or not rename_nodes(cib, names):
        return []
    copies = make_dated_copies(layout["cib_dir"])
    # with the old signature, Pacemaker would take the file for damaged
    remove_file(f"{path}.sig")
    write_atomically(path, to_text(cib).encode(), 0o600, layout["user"], layout["user_group"])
    return copies


def stop_services(cli: Cli, layout: Layout, *, disable: bool) -> None:
    """Stop Pacemaker, the client of the quorum device and corosync, as far as they are installed."""
    for unit in filter(cli.has_unit, (layout["services"][name] for name in ("pacemaker", "qdevice", "corosync"))):
        mark_stop(unit)
        systemctl(cli.run, "stop", unit)
        if disable:
            systemctl(cli.run, "disable", unit)


def set_files_aside(layout: Layout) -> list[str]:
    """Remove corosync.conf, the key, the CIB and the tokens of pcs. Return the dated copies."""
    files = get_config_path(layout), get_key_path(layout), get_pcs_tokens_path(layout)
    copies = make_dated_copies(layout["cib_dir"], *files)
    # Pacemaker would fall back on the backups beside cib.xml
    for path in (*sorted(glob.glob(f"{layout['cib_dir']}/cib*")), *files):
        remove_file(path)
    return copies


def make_dated_copies(*paths: str) -> list[str]:
    """Copy each path that exists to PATH.TIMESTAMP, and return the paths of the copies."""
    copies = {path: f"{path}.{time.strftime('%Y%m%dT%H%M%S')}" for path in paths if os.path.exists(path)}
    for path, copy in copies.items():
        _copy_files(path, copy)
    return list(copies.values())


def _copy_files(source: str, target: str) -> None:
    """Copy a file, or the files of a directory. Pacemaker's user can write beside the CIB, and cp follows links."""
    if not os.path.isdir(source):
        copy_file(source, target)
        return
    with open_directory(source) as directory:
        status = os.fstat(directory)
    make_directories(target, 0o700)
    copy_tree(source, target)
    set_owner(target, status.st_uid, status.st_gid, stat.S_IMODE(status.st_mode))
