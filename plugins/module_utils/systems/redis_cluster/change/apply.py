# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out what the plan has decided for the instances of this node."""

from __future__ import annotations

import tempfile
from collections.abc import Collection, Mapping
from dataclasses import replace

from ....host.copies import copy_content
from ....host.deletion import remove_file
from ....host.files import write_atomically
from ....host.inspection import Inspector
from ....host.process import Run
from ..config.entries import MOVE_MARK
from ..read.arguments import build_credentials
from ..read.found import FoundInstance, find_foreign
from ..read.local import LocalInstance, load_rendered_files
from ..types import InstanceConfig, NodeConfig, Preparation, TlsSwitch
from .instance.adoption import adopt_instance
from .instance.change import InstanceChange, save_snapshot
from .instance.drain import set_drained
from .instance.sandbox import run_test_server
from .instance.separate_dir import download_snapshot
from .instance.snapshot import get_scratch_dir
from .instance.tls import switch_tls


def apply_action(
    run: Run,
    node: NodeConfig,
    port: int,
    action: str,
    preparations: Collection[Preparation] = (),
    *,
    checkpoint: str = "",
) -> None:
    """Carry out one action of the plan on one instance. Raises HostError, ConfigRejected, CommandError, OSError.

    ``restart`` only sets what the running instance accepts. ``restart_now`` follows in its turn, and restarts it.
    ``try`` sets what a trial may set.
    """
    instance = _find_instance(node, port)
    change = InstanceChange(run, node, instance, checkpoint)
    if action.startswith("restart") and (former := find_former(run, node, port)):
        if action == "restart_now":
            adopt_instance(run, node, instance, former)
    elif action == "start":
        change.start(preparations)
    elif action == "take_over":
        change.take_over()
    elif action in ("drain", "undrain"):
        set_drained(LocalInstance(node["layout"], port), instance["required"]["dir"], is_drained=action == "drain")
    elif action == "mark_moved":
        write_atomically(f"{instance['required']['dir']}/{MOVE_MARK}", b"")
    elif action == "reset":
        change.reset()
    elif port in node["left_stopped"]:
        change.write_files()
    else:
        tested = run_test_server(node["server"]["binary"], node["server"]["user"], load_rendered_files(instance))
        {"restart_now": change.restart, "try": change.try_settings}.get(action, change.reload)(tested)


def find_former(run: Run, node: NodeConfig, port: int) -> FoundInstance | None:
    """Return the instance at a port, if it was set up without the role."""
    return find_foreign(Inspector(run), node["layout"], [port], [node["server"]["user"]]).get(port)


def export_snapshot(run: Run, node: NodeConfig, port: int) -> str:
    """Return the path of a new snapshot that only root can read or replace. Raises HostError, CommandError, OSError.

    Ansible fetches a file as root and by its path, so it must not get one in the directory of the server.
    """
    former = find_former(run, node, port)
    local = former or LocalInstance(node["layout"], port)
    descriptor, path = tempfile.mkstemp(".rdb", "steadfast-redis-", get_scratch_dir())
    try:
        with open(descriptor, "wb") as copy:
            if former and former.shares_dir:
                download_snapshot(former, copy)
            else:
                with local.open_file(save_snapshot(local)) as snapshot:
                    copy_content(snapshot, copy)
    except BaseException:
        remove_file(path)
        raise
    return path


def copy_data(run: Run, node: NodeConfig, port: int, directory: str) -> None:
    """Copy the data of an instance, running or stopped. Raises HostError, CommandError, OSError."""
    InstanceChange(run, node, _find_instance(node, port)).copy_data(directory)


def _find_instance(node: NodeConfig, port: int) -> InstanceConfig:
    return next(instance for instance in node["instances"] if instance["port"] == port)


def switch_cluster_tls(node: NodeConfig, local: LocalInstance, switches: Mapping[str, TlsSwitch]) -> None:
    """Switch TLS in the instances of all nodes, with the login of a local one. Raises HostError, CommandError."""
    current_login = local.read_peer_credentials()
    new_login = replace(build_credentials(node["connection"], current_login.password), renamed=current_login.renamed)
    current_login = replace(current_login, server_uids=new_login.server_uids)
    switch_tls(switches, new_login if new_login.uses_tls else current_login)
