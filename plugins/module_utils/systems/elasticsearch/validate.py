# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate: compares the node of this machine with its new files. Changes nothing."""

from __future__ import annotations

import glob
import os
from collections.abc import Mapping, Sequence
from pathlib import Path

from ...host import systemd
from ...host.files import diff_texts, hash_file, read_text
from ...host.packages import read_versions
from ...pipeline.errors import ValidationError
from . import disk, install, keystore, objects
from .api import ApiError, Unreachable
from .apply import NEXT, list_wanted_files
from .heap import OPTION
from .local import ARGUMENTS, JOINED, UNIT_FILE, USER, WORK, Node, read_listeners, read_version
from .schema import check_upgrade_path
from .settings import parse_simple_yaml
from .types import ApiObject, Config, Identity, Validation

_SECRET_SETTINGS = [r"[\w.-]*(?:password|secret|passphrase)[\w.-]*"]


def validate_config(node: Node, config: Config) -> Validation:
    """Return what the change takes on this node, and why it cannot work."""
    errors = _check_machine(node, config)
    try:
        moves, left = disk.plan_moves(node.data_dirs, config["data_dir"])
        missing, unwanted = install.list_plugin_changes(node.home, config)
    except ValidationError as error:
        moves, left, missing, unwanted = {}, [], [], []
        errors += error.messages
    identity = next(iter(disk.read_identities([*moves, *config["data_dir"]]).values()), Identity())
    errors += disk.check_moves(moves, node.run) + check_upgrade_path(config["version"], identity.get("version", ""))
    files = list_wanted_files(config)
    diffs = {path: diff_texts(path, read_text(path), text, _SECRET_SETTINGS) for path, text in files.items()}
    stale = [file["dest"] for file in config["certificates"] if file["sum"] != hash_file(file["dest"])]
    has_other_ca = any(path.endswith("/ca.crt") and os.path.exists(path) for path in stale)

    reasons = [f"install {config['version']}"] if read_version(node.home) != config["version"] else []
    reasons += [f"move the data from {old} to {new}" for old, new in moves.items()]
    reasons += [f"use the data in the new directory, and leave {old} as it is" for old in left]
    reasons += [f"install plugin {name}" for name in missing] + [f"remove plugin {name}" for name in unwanted]
    reasons += [f"keystore: {name}" for name in keystore.find_differing(node, config["keystore"])]
    reasons += ["another CA"] if has_other_ca else []
    reasons += _list_changed_settings(node, files)
    reasons = reasons or [f"{os.path.basename(path)} changes" for path, diff in diffs.items() if diff]
    is_different = bool(reasons)
    reasons = reasons or _list_process_reasons(node, config)

    is_installed = read_version(config["home"]) == config["version"]
    needed = [f"{WORK}/downloads/{name}.zip" for name in missing] + ([] if is_installed else [config["download"]])
    steps = [] if is_installed else [f"fetch {config['version']}"]
    steps += [f"fetch plugin {name}" for name in missing if config["plugins"][name]]
    steps += [f"new certificate: {reason}" for reason in config["renewal"]] or [f"copy {path}" for path in stale]
    steps += _list_missing(node, config, will_start=bool(reasons))
    finish = [] if reasons else _list_finish_steps(node, config)
    if config["is_leaving"]:
        errors, reasons, steps, finish, diffs = [], [], [], [], {}
    changed_objects = [] if config["is_leaving"] else _list_changed_objects(node, config["objects"])
    return {
        "errors": errors,
        "unmet": [],
        "warnings": [],
        "is_pending": bool(reasons or steps or finish or changed_objects),
        "diffs": [diff for diff in diffs.values() if diff],
        "action": "none" if not reasons else "restart" if systemd.is_running(node.unit) else "start",
        "reasons": reasons,
        "is_different": is_different,
        "is_installed": is_installed,
        "install": steps,
        "finish": finish,
        "identity": identity,
        "left_behind": left,
        "has_other_ca": has_other_ca,
        "downloads": [{**source, "dest": path} for path, source in config["sources"].items() if path in needed],
        "objects": changed_objects,
    }


def _list_changed_settings(node: Node, files: Mapping[str, str]) -> list[str]:
    wanted = parse_simple_yaml(next(text for path, text in files.items() if path.endswith("/elasticsearch.yml")))
    names = sorted({*wanted, *node.settings}) if node.settings else []
    return [f"{name} changes" for name in names if wanted.get(name) != node.settings.get(name)]


def _list_process_reasons(node: Node, config: Config) -> list[str]:
    if not systemd.is_running(node.unit):
        return ["it does not run"]
    if systemd.parse_timestamp(node.unit, "ExecMainStartTimestamp") < config["restart_older_than"]:
        return ["a restart is asked for"]
    revision = systemd.read_revision(systemd.get_main_pid(node.unit))
    return [] if revision == systemd.parse_revision(config["files"][UNIT_FILE]) else ["it was started with other files"]


def _list_missing(node: Node, config: Config, will_start: bool) -> list[str]:
    """Owners and Java are only checked before a start: a shared file system may always show another owner."""
    steps = []
    for directory in config["directories"]:
        if not os.path.isdir(directory):
            steps.append(f"create {directory}")
        elif will_start and _read_owner(directory) != USER:
            steps.append(f"give {directory} to the user {USER}")
    packages = config["java_packages"] if will_start else []
    return steps + [f"install {package}" for package in packages if not any(read_versions(node.run, package))]


def _read_owner(path: str) -> str:
    try:
        return Path(path).owner()
    except KeyError:
        return ""


def _list_finish_steps(node: Node, config: Config) -> list[str]:
    steps = []
    if (node.unit["UnitFileState"] == "enabled") != config["enabled"]:
        steps.append("the start at boot changes")
    if os.path.exists(ARGUMENTS) or os.path.exists(NEXT) or not os.path.exists(JOINED):
        steps.append("clean up after an unfinished run")
    return steps


def _check_machine(node: Node, config: Config) -> list[str]:
    busy = [port for port in config["ports"] if read_listeners(port) - {node.unit.get("UID")}]
    return [f"port {port} is used by another program. See 'ss -ltnp'" for port in busy] + [
        f"{path} sets the heap, too. Remove '{line}' there, and set elasticsearch_heap"
        for path in sorted(glob.glob(f"{config['config_dir']}/jvm.options.d/*.options"))
        for line in read_text(path).splitlines()
        if path not in config["files"] and OPTION.match(line)
    ]


def _list_changed_objects(node: Node, wanted: Sequence[ApiObject]) -> list[str]:
    try:
        return objects.apply_objects(node.client, wanted, is_check=True) if wanted else []
    except (Unreachable, ApiError):
        return ["templates, repositories, roles and users that differ"]
