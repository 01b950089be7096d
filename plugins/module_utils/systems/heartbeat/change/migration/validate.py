# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adds to the validation of a node what a migration needs: which daemon runs, what it holds, and what is in the way."""

from __future__ import annotations

import glob
import os

from .....daemon.config.fingerprint import hash_configuration, hash_files
from .....daemon.config.load import load_directory
from .....daemon.config.model import Configuration, Failback
from .....daemon.config.this_machine import ThisMachine
from .....host.files import read_text
from .....host.process import Run
from .....host.systemd import Unit
from ...config.status import Ask, read_status
from ...read import linux_ha
from ...types import Config, MigrationNode, Validation
from ..support import parse_metrics_files
from . import compatibility
from .node import LINUX_HA, OURS, MigratingNode, View


def add_migration(validation: Validation, run: Run, ask: Ask, config: Config, unit: Unit) -> Validation:
    """Return the validation with ``migration``. It stays as it is if the files have errors, which it has already."""
    config_dir = config["config_dir"]
    is_back = config["migration"] == "back"
    loaded = load_directory(config_dir, config["node_name"])
    ha_cf = read_text(f"{config_dir}/ha.cf")
    configuration = loaded.configuration
    if configuration is None:
        return validation
    machine = ThisMachine(config_dir)
    view = MigratingNode(run, ask, configuration, config["node_name"]).read_view()
    units = [path for path in (config["metrics_unit"]["path"][0], config["unit_path"]) if os.path.exists(path)]
    node: MigrationNode = {
        "is_done": view.daemon == (LINUX_HA if is_back else OURS),
        "daemon": view.daemon,
        "node": config["node_name"],
        "nodes": list(configuration.settings.nodes),
        "file_hashes": hash_files(configuration),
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
        "held": view.list_held(),
        "problems": view.find_problems() if view.daemon else [],
        "edited": _find_edited_files(ask, view, configuration, config_dir),
        "units": [os.path.basename(path) for path in units],
        "unit_files": [*sorted(parse_metrics_files(read_text(config["metrics_unit"]["path"][0]))), *units],
        "leftovers": _list_leftovers(config),
        "conversion": [] if is_back else compatibility.describe_conversion(ha_cf, loaded, machine, config_dir),
    }
    errors = _check_node(config, unit, view, configuration)
    if not is_back:
        return {**validation, "errors": validation["errors"] + errors, "migration": node}
    if linux_ha.is_installed():
        errors += compatibility.check_rollback(ha_cf, configuration, machine, config_dir)
    else:
        errors.append("the package heartbeat is not installed. Install it first, on one node at a time")
    # On the way back nothing is installed, and what only our daemon refuses must not be in the way.
    return {
        **validation,
        "errors": errors,
        "unmet": [],
        "warnings": [],
        "diffs": [],
        "is_pending": not node["is_done"] or bool(node["leftovers"]),
        "migration": node,
    }


def _check_node(config: Config, unit: Unit, view: View, configuration: Configuration) -> list[str]:
    """Return the errors that hold for both directions."""
    errors = linux_ha.check_unit(config["unit_path"], unit.get("DropInPaths", "").split())
    if view.daemon and config["enabled"] and unit.get("UnitFileState") == "disabled":
        errors.append(
            "heartbeat does not start at boot here. To keep that, set heartbeat_enabled=false. Otherwise run "
            "'systemctl enable heartbeat'"
        )
    if configuration.settings.auto_failback is Failback.LEGACY:
        errors += [
            f"with auto_failback legacy, Linux-HA does not tell who holds group {group.key}, which has no address. "
            "Write 'auto_failback on' into ha.cf on both nodes"
            for group in configuration.groups
            if not group.addresses()
        ]
    return errors


def _find_edited_files(ask: Ask, view: View, configuration: Configuration, config_dir: str) -> list[str]:
    if view.daemon == LINUX_HA:
        return linux_ha.find_edited_files(config_dir)
    if view.daemon == OURS and read_status(ask)["configuration_hash"] != hash_configuration(configuration):
        return [config_dir]
    return []


def _list_leftovers(config: Config) -> list[str]:
    """Return our programs and their state, and the directories that have nothing else in them."""
    paths = (config["zipapp_path"], config["hbctl_path"], *linux_ha.OUR_STATE)
    programs = [path for path in paths if os.path.exists(path)]
    programs += sorted(glob.glob(f"{linux_ha.OUR_BYTECODE}/*"))
    directories = [linux_ha.OUR_BYTECODE, *(f"{config['config_dir']}/{name}" for name in ("notify.d", "notify"))]
    directories += [path for path in [os.path.dirname(config["zipapp_path"])] if os.path.basename(path) == "steadfast"]
    return programs + [
        directory
        for directory in directories
        if os.path.isdir(directory) and all(f"{directory}/{name}" in programs for name in os.listdir(directory))
    ]
