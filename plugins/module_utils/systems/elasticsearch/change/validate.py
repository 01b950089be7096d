# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate: compares the node of this machine with its new files. Changes nothing."""

from __future__ import annotations

import glob
import grp
import os
import pwd
import re
from collections.abc import Sequence
from pathlib import Path

from ....host import systemd
from ....host.accounts import has_account
from ....host.certificates import check_expiry
from ....host.deletion import check_mount_points
from ....host.files import diff_texts, hash_file, is_left_alone, read_text
from ....host.mounts import is_in_memory
from ....host.packages import read_versions
from ....pipeline.errors import ValidationError
from ..config.declared import UNKNOWN_OBJECTS
from ..config.generated import uses_generated_ca
from ..config.heap import OPTION, split_heap
from ..config.service import EXTRACTED_CA, FORMER_APT_FILES, ROLE_MARK
from ..config.settings import TLS
from ..config.upgrade import check_upgrade_path
from ..read.api import ApiError, Unreachable
from ..read.identity import read_identities
from ..read.local import LocalNode, read_version
from ..types import ApiObject, Config, Identity, Settings, Validation
from . import disk, install, keystore, objects, pkcs12, secrets
from .apply import list_desired_files
from .shared_directories import check_shared_directories

_SECRET_SETTINGS = [r"[\w.-]*(?:password|secret|passphrase)[\w.-]*"]


def validate_config(node: LocalNode, config: Config) -> Validation:
    """Compare the node with its rendered files. Return errors, diffs, and whether it needs a start or a restart."""
    errors = _check_port_and_heap_conflicts(node, config) + _check_other_units(node, config) + _check_user(node)
    errors += node.service.check_directories()
    try:
        moves, abandoned_dirs = disk.plan_moves(node.data_dirs, config["data_dir"])
        missing_plugins, removed_plugins = install.list_plugin_changes(node.home, config)
    except ValidationError as error:
        moves = {}
        abandoned_dirs = []
        missing_plugins = []
        removed_plugins = []
        errors += error.messages
    identity = next(iter(read_identities([*moves, *config["data_dir"]]).values()), Identity())
    errors += disk.check_moves(moves, node.run) + check_upgrade_path(config["version"], identity.get("version", ""))
    store_errors, store_warnings = pkcs12.check_stores(node, config)
    errors += store_errors
    kept_directories, directory_errors = check_shared_directories(node, config, is_new=not identity)
    errors += directory_errors
    secret_steps = secrets.list_steps(node.service, config)
    files = list_desired_files(config)
    diffs = {path: diff_texts(path, read_text(path), text, _SECRET_SETTINGS) for path, text in files.items()}
    stale_certificates = [file["dest"] for file in config["certificates"] if file["sum"] != hash_file(file["dest"])]
    has_other_ca = any(path.endswith("/ca.crt") and os.path.exists(path) for path in stale_certificates)
    has_other_ca = has_other_ca or _leaves_generated_ca(node, config)

    reasons = [f"install {config['version']}"] if read_version(node.home) != config["version"] else []
    reasons += [f"move the data from {old} to {new}" for old, new in moves.items()]
    reasons += [f"use the data in the new directory, and leave {old} as it is" for old in abandoned_dirs]
    reasons += [f"install plugin {name}" for name in missing_plugins] + [
        f"remove plugin {name}" for name in removed_plugins
    ]
    reasons += [f"keystore: {name}" for name in keystore.find_changed_secrets(node, config["keystore"])]
    reasons += ["another CA"] if has_other_ca else []
    changed_settings = _list_changed_settings(node, config["settings"])
    reasons += [f"{name} changes" for name in changed_settings]
    reasons = reasons or [f"{os.path.basename(path)} changes" for path, diff in diffs.items() if diff]
    is_different = bool(reasons)
    reasons = reasons or _list_restart_reasons(node, config)
    errors += check_mount_points(glob.glob(f"{config['home']}/plugins/*") if reasons else ())

    is_installed = read_version(config["home"]) == config["version"]
    if not is_installed and config["download"].endswith(".tar.gz") and config["download"] not in config["sources"]:
        errors.append(
            f"elasticsearch_home has no version {config['version']}. To install it, set elasticsearch_source instead"
        )
    needed_files = [f"{node.service.download_dir}/{name}.zip" for name in missing_plugins] + (
        [] if is_installed else [config["download"]]
    )
    steps = [] if is_installed else [f"fetch {config['version']}"]
    steps += [f"fetch plugin {name}" for name in missing_plugins if config["plugins"][name]]
    steps += [f"new certificate: {reason}" for reason in config["renewal"]] or [
        f"copy {path}" for path in stale_certificates
    ]
    steps += secret_steps
    if config["lacks_gitignore"]:
        steps.append("write .gitignore into elasticsearch_ca_dir")
    steps += [f"remove {path}" for path in FORMER_APT_FILES if os.path.exists(path)]
    steps += _list_missing_prerequisites(node, config, kept_directories, will_start=bool(reasons))
    finish = [] if reasons else _list_finish_steps(node, config)
    reasons += _list_boot_changes(node, config) if reasons and systemd.is_running(node.unit) else []
    changes = (
        [f"these settings change: {', '.join(changed_settings)}"]
        if node.server and node.server.pid and changed_settings
        else []
    )
    if config["is_leaving"] or (config["is_stopped_by_hand"] and node.is_masked):
        errors = []
        reasons = []
        steps = []
        secret_steps = []
        finish = []
        diffs = {}
    changed_objects = (
        [] if config["is_leaving"] or config["is_stopped_by_hand"] else _list_changed_objects(node, config["objects"])
    )
    return {
        "errors": errors,
        "unmet": [],
        "findings": [],
        "warnings": [*changes, *_check_certificates(node, config), *store_warnings],
        "is_pending": bool(reasons or steps or finish or changed_objects),
        "diffs": [diff for diff in diffs.values() if diff],
        "action": "none" if not reasons else "restart" if systemd.is_running(node.unit) else "start",
        "reasons": reasons,
        "is_different": is_different,
        "is_installed": is_installed,
        "install": steps,
        "finish": finish,
        "identity": identity,
        "in_memory": list(filter(is_in_memory, config["data_dir"])),
        "left_behind": abandoned_dirs,
        "has_other_ca": has_other_ca,
        "needs_secrets": bool(secret_steps),
        "kept_directories": kept_directories,
        "changed_settings": changed_settings,
        "removed_plugins": removed_plugins,
        "downloads": [{**source, "dest": path} for path, source in config["sources"].items() if path in needed_files],
        "objects": changed_objects,
    }


def _leaves_generated_ca(node: LocalNode, config: Config) -> bool:
    """Return whether a node that trusts a generated CA gets another one, as when all nodes have lost its key."""
    generation = config["generation"]
    is_kept = generation["has_ca"] and not generation["is_ca_new"]
    return uses_generated_ca(node.settings, node.config_dir) and config["settings"].get(TLS) == "true" and not is_kept


def _list_changed_settings(node: LocalNode, new_settings: Settings) -> list[str]:
    names = sorted({*new_settings, *node.settings}) if node.settings else []
    return [name for name in names if new_settings.get(name) != node.settings.get(name)]


def _list_restart_reasons(node: LocalNode, config: Config) -> list[str]:
    """Return why a node needs a start or a restart although its files are up to date."""
    if not systemd.is_running(node.unit):
        return [] if config["is_stopped_by_hand"] else ["it does not run"]
    unit_file = node.service.unit_file
    started_at = systemd.parse_timestamp(node.unit, "ExecMainStartTimestamp")
    if systemd.find_staleness(systemd.get_main_pid(node.unit), unit_file, config["files"][unit_file], started_at):
        return ["it was started with other files"]
    return []


def _list_missing_prerequisites(node: LocalNode, config: Config, kept: Sequence[str], will_start: bool) -> list[str]:
    """Return the packages to install, the account to create, and the directories to create or to give to it.

    Owners and packages are only checked before a start: a shared file system may always show another owner.
    """
    user = node.service.service_user
    steps = []
    if not has_account(grp.getgrnam, node.service.service_group):
        steps.append(f"create group {node.service.service_group}")
    if not has_account(pwd.getpwnam, user):
        steps.append(f"create user {user}" + (f" with uid {config['new_uid']}" if config["new_uid"] else ""))
    for entry in config["directory_files"]:
        (directory,) = entry["path"]
        if directory in kept:
            continue
        if not os.path.isdir(directory):
            steps.append(f"create {directory}")
        elif will_start and _read_owner(directory) != user and not is_left_alone(directory, entry):
            steps.append(f"give {directory} to the user {user}")
    packages = config["packages"] if will_start else []
    return [f"install {package}" for package in packages if not any(read_versions(node.run, package))] + steps


def _read_owner(path: str) -> str:
    try:
        return Path(path).owner()
    except KeyError:
        return ""


def _list_boot_changes(node: LocalNode, config: Config) -> list[str]:
    """Return a reason for the plan if the unit has to be enabled or disabled."""
    is_different = (node.unit.get("UnitFileState") == "enabled") != config["enabled"]
    return ["the start at boot changes"] if is_different and not config["is_stopped_by_hand"] else []


def _list_finish_steps(node: LocalNode, config: Config) -> list[str]:
    """Return the changes that need no restart: the start at boot, and the cleanup after an interrupted run."""
    steps = _list_boot_changes(node, config)
    if pkcs12.read_http_ca(node, config) != read_text(f"{config['config_dir']}/{EXTRACTED_CA}"):
        steps.append(f"write {EXTRACTED_CA}")
    is_unfinished = os.path.exists(node.service.arguments_file) or os.path.exists(node.service.staging_dir)
    if is_unfinished or not os.path.exists(node.service.joined_file):
        steps.append("clean up after an unfinished run")
    return steps


def _check_port_and_heap_conflicts(node: LocalNode, config: Config) -> list[str]:
    """Return an error for each port that another program uses, and for each other file that sets the heap."""
    busy = sorted(
        {sock["port"] for sock in node.sockets if sock["port"] in config["ports"] and not node.is_own_socket(sock)}
    )
    return [f"port {port} is used by another program. See 'ss -ltnp'" for port in busy] + [
        f"{path} sets the heap, too. Remove '{line}' there, and set elasticsearch_heap"
        for path in sorted(glob.glob(f"{config['config_dir']}/jvm.options.d/*.options"))
        for line in read_text(path).splitlines()
        if path not in config["files"] and not line.startswith("#") and any(map(OPTION.match, line.split()))
        if not (config["replace_config"] and _is_same_heap(line, config["heap"]))
    ]


def _is_same_heap(line: str, heap_bytes: int) -> bool:
    try:
        return bool(split_heap(str(heap_bytes), line.split()))
    except ValidationError:
        return False


def _check_certificates(node: LocalNode, config: Config) -> list[str]:
    """Warn of the user's certificates. The role renews its own."""
    paths = {str(value) for name, value in config["settings"].items() if name.endswith(".ssl.certificate")}
    paths -= {*(file["dest"] for file in config["certificates"]), *secrets.list_copies(config)}
    return check_expiry(node.run, paths, config["config_dir"])


def _check_other_units(node: LocalNode, config: Config) -> list[str]:
    """Return an error for each other systemd unit that runs this node.

    After a change of the unit's name or directory, the old unit would start a second server on the same files.
    """
    service = node.service
    admin_dir = systemd.ADMIN_DIR
    patterns = (f"{service.unit_dir}/*.service", f"{admin_dir}/*.service", f"{admin_dir}/*.wants/*.service")
    paths = {path for pattern in patterns for path in glob.glob(pattern)} | {node.unit.get("FragmentPath", "")}
    own_words = {f"ES_PATH_CONF={config['config_dir']}", *config["data_dir"]}
    errors = []
    for path in sorted({os.path.realpath(path) for path in paths if path} - {os.path.realpath(service.unit_file)}):
        text = read_text(path) if os.path.isfile(path) else ""
        if os.path.basename(path) == service.unit_name:
            # The vendor's unit does no harm: that of the role overrides it.
            is_conflict = ROLE_MARK in text or os.path.dirname(path) == admin_dir
        else:
            is_conflict = "ES_HOME=" in text and not own_words.isdisjoint(
                re.split(r"[\s\"]+|(?<=Environment)=|(?<=Paths)=", text)
            )
        if is_conflict:
            errors.append(
                f"{path} is the unit of this node, but elasticsearch_service_name and elasticsearch_unit_dir ask for "
                f"{service.unit_file}. Set them to match. Or, on one node at a time: stop and disable the unit, move "
                "its file, run 'systemctl daemon-reload', and run the role with the new values for that host"
            )
    return errors


def _check_user(node: LocalNode) -> list[str]:
    """Return an error if the service user changes while the node runs, or while the old user owns its data.

    The role does not change the owner of existing data. A running node would lose access to its files.
    """
    service = node.service
    user = node.unit.get("User")
    old = f"{user}:{node.unit.get('Group') or user}"
    new = f"{service.service_user}:{service.service_group}"
    if not user or old == new or (node.server and not node.server.unit):
        return []
    paths = [path for directory in node.data_dirs for path in glob.glob(f"{directory}/*") if "lost+found" not in path]
    if not systemd.is_running(node.unit) and all(_read_owner(path) == service.service_user for path in paths):
        return []
    return [
        f"the node belongs to {old}, but elasticsearch_service_user and elasticsearch_service_group ask for {new}. "
        f"Set them to match. Or, on one node at a time: stop it, give its data, logs and configuration to {new}, "
        "and run the role with the new values for that host"
    ]


def _list_changed_objects(node: LocalNode, desired_objects: Sequence[ApiObject]) -> list[str]:
    """Return the templates, repositories, policies, roles and users that differ from those in the cluster."""
    try:
        return objects.apply_objects(node.client, desired_objects, is_check=True) if desired_objects else []
    except (Unreachable, ApiError):
        return [UNKNOWN_OBJECTS]
