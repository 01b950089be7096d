# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate, on the node: can the daemon run the new files here, and what does the change take?

This is decided from what the node has and runs, not from what a task has just changed. So a run that was interrupted
between writing and loading is finished by the next one.
"""

from __future__ import annotations

import os
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Optional

from ....daemon.config.diagnostics import Diagnostic
from ....daemon.config.fingerprint import hash_configuration
from ....daemon.config.live import check_directory
from ....daemon.config.load import AUTHKEYS, HA_CF, HARESOURCES, LoadResult, load_directory, read_node_name
from ....daemon.config.model import Configuration
from ....daemon.config.this_machine import ThisMachine
from ....host import systemd
from ....host.files import FileEntry, diff_entries, find_differing, hash_file, read_text, write_atomically
from ....host.inspection import Inspector
from ....host.network import probe_addresses
from ....host.process import Run, read_arguments
from ....parsing.text import TextError, check_no_zero
from ....pipeline.types import Action, Prerequisite, Unmet
from ....trust.commands import describe_unsafe_command
from ....trust.files import format_refusal
from ..config.status import Ask, Status, get_peer_states, read_status
from ..read.boot_units import find_boot_units
from ..read.files import Places, describe_files
from ..read.state import find_linux_ha_pid
from ..types import MARK, SECRET_DIRECTIVE, Config, Files, Validation
from . import scripts, support
from .changes import (
    changes_interface,
    compute_trial_s,
    find_ending_services,
    find_moving_addresses,
    find_removed_addresses,
    find_restarted_services,
    find_split_brain_risks,
    find_starting_services,
    list_new_targets,
    revokes_key,
)
from .migration.validate import add_migration

_PYTHON_VERSION_TEST = "import sys; sys.exit(sys.version_info < (3, 9))"
#: What the daemon's check of the machine may miss because the role node has not run yet.
_PREREQUISITES: list[Prerequisite] = ["network", "watchdog", "disks", "packages", "services"]


@dataclass(frozen=True)
class Daemon:
    """The daemon of a node, compared with the new files."""

    is_running: bool
    #: each file that differs -> what that takes: reload or restart
    differing: Mapping[str, Action]
    #: whether the process was started from another unit or program
    is_stale: bool
    #: of the configuration that it runs; None if it does not answer
    configuration_hash: Optional[str]
    #: why it has to load the same files again
    reload_reasons: Sequence[str] = ()


def decide_action(daemon: Daemon, new_hash: str) -> tuple[Action, list[str]]:
    """Return what the daemon needs in order to run the new files with this configuration, and the reasons."""
    if not daemon.is_running:
        return "start", ["heartbeat does not run"]
    reasons = [f"{path} differs" for path in daemon.differing] + list(daemon.reload_reasons)
    needs_restart = "restart" in daemon.differing.values()
    if daemon.is_stale and not needs_restart:
        needs_restart = True
        reasons.append("the daemon was started from an earlier version of its files")
    if daemon.configuration_hash is None:
        needs_restart = True
        reasons.append("the daemon does not answer on its control socket")
    elif new_hash and daemon.configuration_hash != new_hash and not daemon.differing:
        reasons.append("the daemon has not loaded the configuration that is in its files")
    if needs_restart:
        return "restart", reasons
    return "reload" if reasons else "none", reasons


class ProvisionedMachine(ThisMachine):
    """This machine as it will be when the role has created its user."""

    def __init__(self, config_dir: str, future_user: str, is_installed: bool) -> None:
        """Without ``is_installed``, every user and every program is taken to exist."""
        super().__init__(config_dir)
        self._future_user = future_user
        self._is_installed = is_installed

    def user_exists(self, name: str) -> bool:
        """Return whether the user will exist."""
        return not self._is_installed or name == self._future_user or super().user_exists(name)

    def is_executable(self, path: str) -> bool:
        """Return whether the program will exist."""
        return not self._is_installed or super().is_executable(path)


def validate_node(run: Run, ask: Ask, config: Config, is_installed: bool) -> Validation:
    """Compare this node with its new files.

    ``is_installed``: whether services and programs have to exist already. In check mode an earlier role may only have
    pretended to install them.
    """
    if not config["rendered"]:
        config = {**config, "node_name": read_node_name(config["config_dir"])}
    new, files, unmet, warnings = _check_files(
        Inspector(run, config["salt"]), config, is_installed or bool(config["migration"])
    )
    errors = [] if files else [f"{config['config_dir']}/ha.cf is missing, or cannot be read. Let the role write it"]
    unit = systemd.read_unit(run, os.path.basename(config["unit_path"]), *support.UNIT_PROPERTIES)
    status = _read_status(ask, unit, warnings)
    errors += _check_foreign_daemon(config, unit, status)
    errors += check_present_files(config["config_dir"])
    errors += check_moved_files(config["config_dir"], read_arguments(systemd.get_main_pid(unit)))
    new_hash = hash_configuration(new) if new else ""
    daemon = Daemon(
        is_running=status is not None or systemd.is_running(unit),
        differing=_find_differing(config),
        is_stale=support.is_stale(unit, _get_unit_entry(config)),
        configuration_hash=status["configuration_hash"] if status else None,
        reload_reasons=_find_reload_reasons(config, unit, status),
    )
    action, reasons = decide_action(daemon, new_hash)
    if action == "start" and config["is_stopped_by_hand"] and not config["migration"]:
        # Writing the unit would remove a mask.
        reasons = [] if unit.get("LoadState") == "masked" else [f"{path} differs" for path in daemon.differing]
        action = "write" if reasons else "none"
    if action != "none" and (reason := describe_unsafe_command([config["python"]])):
        errors.append(format_refusal("heartbeat runs", reason))
    elif action in ("start", "restart") and run(["env", config["python"], "-Ic", _PYTHON_VERSION_TEST])[0]:
        message = (
            f"{config['python']} is missing or older than Python 3.9, which the daemon needs. Set heartbeat_python"
        )
        unmet.append({"prerequisites": ["packages"], "message": message})
    old = load_directory(config["config_dir"], config["node_name"]).configuration
    running = old if old and hash_configuration(old) == daemon.configuration_hash else None
    changes = (old, new) if old and new and daemon.is_running else None
    boot_units = find_boot_units(run, config["config_dir"], new.groups if new else (), config["service_units"])
    missing = support.find_missing(run, config, boot_units)
    metrics_reasons = support.find_metrics_reasons(run, config)
    shown_files = [entry for entry in config["daemon_files"] if not entry["path"][0].endswith("/authkeys")]
    validation: Validation = {
        "errors": errors,
        "findings": list(scripts.try_new_checks(*changes, status)) if changes and status else [],
        "files": files,
        "unmet": unmet + (support.find_unknown_units(run, config) if is_installed else []),
        "warnings": warnings,
        "is_pending": bool(missing or metrics_reasons or action != "none"),
        "diffs": diff_entries([*shown_files, *config["support_files"], config["metrics_unit"]], [SECRET_DIRECTIVE]),
        "action": action,
        "reasons": reasons,
        "other_reasons": decide_action(_ignore_key(daemon, config), "")[1] if reasons else [],
        "is_running": daemon.is_running,
        "configuration_hash": new_hash,
        "missing": missing,
        "boot_units": boot_units,
        "metrics_reasons": metrics_reasons,
        "stale_metrics": support.find_stale_metrics(config),
        "split_brain_risks": find_split_brain_risks(*changes) if changes else [],
        "changes_interface": bool(changes and changes_interface(*changes)),
        "revokes_key": bool(changes and revokes_key(*changes)),
        "trial_s": compute_trial_s(*changes) if changes else 0,
        "new_targets": list_new_targets(*changes) if changes else [],
        "former_members": _find_former_members(*changes, status) if changes else {},
        "removed_addresses": find_removed_addresses(new, status) if new and status else [],
        "moving_addresses": find_moving_addresses(new, status, running) if new and status else {},
        "ending_services": find_ending_services(new, status) if new and status else [],
        "starting_services": find_starting_services(new, status) if new and status else [],
        "restarted_services": (
            find_restarted_services(new, status, is_restart=action == "restart") if new and status else []
        ),
        "is_new": not daemon.is_running and not os.path.exists(config["unit_path"]),
        "new_addresses": probe_addresses(run, _list_vips(new) - _list_vips(old)),
        "foreign_files": [file["path"] for file in config["rendered"].values() if _is_foreign(file["path"])],
        "migration": None,
    }
    return add_migration(validation, run, ask, config, unit) if config["migration"] else validation


def _get_unit_entry(config: Config) -> FileEntry:
    return next(entry for entry in config["daemon_files"] if config["unit_path"] in entry["path"])


def _ignore_key(daemon: Daemon, config: Config) -> Daemon:
    differing = {
        path: action for path, action in daemon.differing.items() if path != f"{config['config_dir']}/authkeys"
    }
    return replace(daemon, differing=differing)


def _check_files(
    node: Inspector, config: Config, is_installed: bool
) -> tuple[Optional[Configuration], Optional[Files], list[Unmet], list[str]]:
    """Check the new files as ``hbctl check --live`` does. Return configuration, facts, unmet and warnings."""
    config_dir = config["config_dir"]
    rendered = config["rendered"]
    places = Places(config_dir, rendered)
    with tempfile.TemporaryDirectory(prefix="heartbeat-") as staging_dir:
        for name, file in rendered.items():
            write_atomically(os.path.join(staging_dir, name), file["text"].encode(), mode=0o600)
        os.symlink(os.path.join(config_dir, "resource.d"), os.path.join(staging_dir, "resource.d"))
        directory = staging_dir if rendered else config_dir
        # Without the name of the node, as the reader does it: the rule node-name-wrong judges that.
        parsed = load_directory(directory)
        machine = ProvisionedMachine(config_dir, config["user"], is_installed)
        checked: LoadResult = check_directory(directory, config["node_name"], live=True, machine=machine)
        new_files = [*config["daemon_files"], *config["support_files"]]
        files = describe_files(node, parsed, directory, places, config["node_name"], new_files=new_files)

    def describe(diagnostic: Diagnostic) -> str:
        finding = places.describe(diagnostic)
        return f"{places.get_source(diagnostic.file) or finding.location}: {finding.text}"

    unmet: list[Unmet] = [
        {"prerequisites": _PREREQUISITES, "message": describe(error)}
        for error in checked.errors()
        if error not in parsed.errors() and files and files["node"] in files["nodes"]
    ]
    warnings = list(map(describe, checked.warnings()))
    if parsed.configuration:
        unmet += scripts.find_missing_programs(parsed.configuration, machine)
        warnings += scripts.find_hidden_scripts(parsed.configuration, config_dir, _get_unit_entry(config)["content"])
    return parsed.configuration, files, unmet, warnings


def _read_status(ask: Ask, unit: systemd.Unit, warnings: list[str]) -> Optional[Status]:
    """Return the status of our daemon. If its unit has a process that does not answer, add a warning."""
    if find_linux_ha_pid():
        return None
    try:
        return read_status(ask)
    except (OSError, ValueError) as error:
        if systemd.get_main_pid(unit):
            warnings.append(f"the running daemon did not report its status: {error}")
        return None


def _check_foreign_daemon(config: Config, unit: systemd.Unit, status: Optional[Status]) -> list[str]:
    """Return an error if a daemon runs outside of our unit. The C daemon is left to the migration."""
    name = os.path.basename(config["unit_path"])
    if systemd.is_running(unit) and unit.get("FragmentPath") != config["unit_path"] and not find_linux_ha_pid():
        return [f"{name} ({unit.get('FragmentPath')}) is running, but this role did not install it. Stop it first"]
    if status is not None and not systemd.get_main_pid(unit):
        return [f"a heartbeat daemon runs outside of {name}. Stop it first, or set heartbeat_service_name to its unit"]
    return []


def check_present_files(config_dir: str) -> list[str]:
    """Return an error for each file that is no text for the daemon. One of 3.0.0 may run with files in UTF-16.

    That also holds for files that the role replaces: it takes the key from them, and compares with them.
    """
    errors = []
    for name in (HA_CF, HARESOURCES, AUTHKEYS, "nodeinfo"):
        try:
            check_no_zero(read_text(f"{config_dir}/{name}"))
        except TextError as error:
            errors.append(f"{config_dir}/{name}:{error.line}: {error}")
    return errors


def check_moved_files(config_dir: str, arguments: Sequence[str]) -> list[str]:
    """Return an error if the new directory lacks the key. ``arguments`` are those of the running daemon."""
    present_dir = dict(zip(arguments, arguments[1:])).get("--config-dir", config_dir)
    if present_dir == config_dir or os.path.exists(f"{config_dir}/authkeys"):
        return []
    return [
        f"heartbeat_config_dir: the daemon runs with the key and the scripts in {present_dir}. Copy them first: "
        f"cp -a {present_dir}/. {config_dir}"
    ]


def _is_foreign(path: str) -> bool:
    return os.path.exists(path) and MARK not in read_text(path)


def _find_differing(config: Config) -> dict[str, Action]:
    paths = find_differing(config["daemon_files"])
    differing: dict[str, Action] = {path: "restart" if path == config["unit_path"] else "reload" for path in paths}
    if read_node_name(config["config_dir"]) != config["node_name"]:
        differing[f"{config['config_dir']}/nodeinfo"] = "restart"
    if hash_file(config["zipapp_path"]) != config["zipapp_sha256"]:
        differing[config["zipapp_path"]] = "restart"
    return differing


def _find_reload_reasons(config: Config, unit: systemd.Unit, status: Optional[Status]) -> list[str]:
    """Return why a daemon has to load files that it has loaded already. A reload moves nothing."""
    called = [os.path.basename(path) for path in status.get("hooks", ())] if status else []
    reasons = [
        f"it {'does not call' if is_wanted else 'still calls'} the hook {name}"
        for name, is_wanted in config["hooks"].items()
        if is_wanted != (name in called)
    ]
    if config["enabled"] != (unit.get("UnitFileState") == "enabled"):
        reasons.append(f"it has to {'start' if config['enabled'] else 'stay down'} at boot")
    return reasons


def _list_vips(configuration: Optional[Configuration]) -> set[str]:
    groups = configuration.groups if configuration else []
    return {address.bare_ip() for group in groups for address in group.addresses()}


def _find_former_members(old: Configuration, new: Configuration, status: Optional[Status]) -> dict[str, str]:
    peer_states = get_peer_states(status) if status else {}
    return {name: peer_states.get(name, "unknown") for name in old.settings.nodes if name not in new.settings.nodes}
