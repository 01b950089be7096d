# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the trial of a node adds for a migration: which daemon runs, what it holds, and what speaks against a change."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ..common.files import text_of
from ..common.network import Run
from ..heartbeat.settings.files import File, read_file
from ..heartbeat.settings.fingerprint import configuration_hash, file_hashes
from ..heartbeat.settings.load import load_directory
from ..heartbeat.settings.model import Failback
from ..heartbeat.settings.this_machine import ThisMachine
from . import beside, compatibility, linux_ha
from .migrant import LINUX_HA, OURS, Migrant
from .state import Ask
from .units import METRICS, UNIT


def amended(
    trial: Mapping[str, Any], run: Run, ask: Ask, draft: Mapping[str, Any], unit: Mapping[str, str]
) -> dict[str, Any]:
    """Return the trial with ``migration``. On the way back, nothing of the draft is installed."""
    node = _examined(run, ask, draft, unit)
    found = {**trial, "migration": node}
    if draft["migration"] == "back":
        action = "none" if node.get("is_done") else "restart"
        found.update(action=action, prepare=node.get("leftovers", []), metrics=[], diff=[])
    return found


def _examined(run: Run, ask: Ask, draft: Mapping[str, Any], unit: Mapping[str, str]) -> dict[str, Any]:
    """Empty if the files have errors, which the trial reports."""
    folder, is_back = draft["config_dir"], draft["migration"] == "back"
    loaded, ha_cf = load_directory(folder, draft["node"]), read_file(f"{folder}/ha.cf")
    configuration = loaded.configuration
    if configuration is None or not isinstance(ha_cf, File):
        return {}
    view = Migrant(run, lambda _request: ask(), configuration, draft["node"]).view()
    objections = linux_ha.unit_objections(unit.get("DropInPaths", "").split())
    if is_back and not linux_ha.is_installed():
        objections.append("the package heartbeat is not installed. Install it first, on one node at a time")
    elif is_back:
        objections += compatibility.against_going_back(ha_cf.text, configuration, ThisMachine(folder), folder)
    if view.daemon and draft["is_enabled"] and unit.get("UnitFileState") == "disabled":
        objections.append(
            "heartbeat does not start at boot here. To keep that, set heartbeat_is_enabled=false. Otherwise run "
            "'systemctl enable heartbeat'"
        )
    if configuration.settings.auto_failback is Failback.LEGACY:
        objections += [
            f"with auto_failback legacy, Linux-HA does not tell who holds group {group.key}, which has no address. "
            "Write 'auto_failback on' into ha.cf on both nodes"
            for group in configuration.groups
            if not group.addresses()
        ]
    edited = linux_ha.edited(folder) if view.daemon == LINUX_HA else []
    if view.daemon == OURS and ask()["configuration_hash"] != configuration_hash(configuration):
        edited = [folder]
    return {
        "is_done": view.daemon == (LINUX_HA if is_back else OURS),
        "daemon": view.daemon,
        "node": draft["node"],
        "nodes": list(configuration.settings.nodes),
        "file_hashes": file_hashes(configuration),
        "fails_back": configuration.settings.auto_failback is not Failback.OFF,
        "groups": [
            {
                "key": group.key,
                "preferred": group.preferred,
                "addresses": [address.ip for address in group.addresses()],
                "services": [service.name for service in group.services()],
            }
            for group in configuration.groups
        ],
        "sees_peer": view.sees_peer,
        "held": view.held(),
        "problems": view.problems() if view.daemon else [],
        "edited": edited,
        **_installed(draft),
        "objections": objections,
        "fates": [] if is_back else [fate.as_dict() for fate in compatibility.fates(ha_cf.text, loaded)],
    }


def _installed(draft: Mapping[str, Any]) -> dict[str, list[str]]:
    """What the way back removes: ``units`` and ``unit_files`` in the node's turn, ``leftovers`` at the end."""
    units = [path for path in (METRICS, UNIT) if os.path.exists(path)]
    programs = [path for path in (draft["artefact_path"], draft["hbctl_path"]) if os.path.exists(path)]
    folders = [
        folder
        for folder in (f"{draft['config_dir']}/notify.d", f"{draft['config_dir']}/notify", "/usr/local/lib/steadfast")
        if os.path.isdir(folder) and all(f"{folder}/{name}" in programs for name in os.listdir(folder))
    ]
    return {
        "units": [os.path.basename(path) for path in units],
        "unit_files": [*sorted(beside.metrics_files(text_of(METRICS))), *units],
        "leftovers": programs + folders,
    }
