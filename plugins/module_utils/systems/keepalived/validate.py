# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate, on the node: does keepalived accept the new files, and what does the change take?

This depends on what the node has and runs, not on what a task has just changed. So the next run finishes one that was
interrupted between writing and loading.
"""

from __future__ import annotations

import hmac
import os
import re
import shutil
import time
from collections.abc import Sequence
from typing import Optional

from ...host import packages, systemd
from ...host.files import diff_entries, diff_texts, find_differing, read_text
from ...host.process import Run
from ...host.scripts import find_missing_interpreter
from ...host.trust import describe_unsafe_files, format_refusal
from ...pipeline.templates import format_location, mask_secrets
from ...pipeline.types import Unmet
from .changes import RunningConfig, decide_change
from .checks import find_direct_routing, find_maintenance_file, find_unchecked_instances
from .config_test import describe_unsafe_includes, has_user, run_config_test
from .file_rules import check_file
from .header import parse_header
from .options import Options, find_daemon, read_options
from .parser import Document, find_all, find_last, get_value, merge_blocks, parse_config
from .preprocessor import read_matching_files
from .restart_units import RestartUnits, read_restart_units
from .routers import list_passwords, read_routers
from .survey import survey_network
from .types import Config, FileSummary, Validation
from .weights import read_weighted_checks

#: What they do depends on the name by which they are called. On Debian, pidof is a link to killall5.
_MULTI_CALL_PROGRAMS = ("killall5", "busybox")
_PROPERTIES = ("LoadState", "ActiveState", "MainPID", "UnitFileState", "NeedDaemonReload", "StateChangeTimestamp")
#: errors of keepalived's test that may go away when the node has its interfaces and packages
_IS_MISSING = re.compile(r"(?i)not found|n.t exist|non-existent|unable to access|cannot find|no such file")
#: The hashes in the header would allow to guess a short password.
_SECRET_KEYWORDS = ("auth_pass", "password", "checksum of the lines below")


def validate_node(run: Run, config: Config, is_check_mode: bool) -> Validation:
    """Return the validation of this node. Changes nothing."""
    conf = config["conf"]
    unit = systemd.read_unit(run, f"{config['service_name']}.service", *_PROPERTIES, "ActiveEnterTimestamp")
    options = read_options(systemd.get_main_pid(unit) if systemd.is_running(unit) else 0, conf["path"])
    new_document = parse_config(conf["text"], conf["path"], options.config_id, read_matching_files, conf["template"])
    summary = describe_file(new_document, config["salt"])
    routers = summary["routers"]
    old_document = parse_config(
        read_text(options.config_file), options.config_file, options.config_id, read_matching_files
    )
    old_routers = read_routers(old_document)[0]
    change = decide_change(_read_running_config(run, config, unit, options, old_document), new_document)
    if config["is_stopped_by_hand"] and change["action"] == "start":
        change["reasons"] = [f"{path} differs" for path in _list_differing_files(config)]
        change["action"] = "write" if change["reasons"] else "none"

    is_installed = os.path.exists(config["binary"])
    is_changing = change["action"] != "none"
    unsafe = _check_files_of_root(config, options.config_id) if is_changing else []
    can_test = is_installed and is_changing and not unsafe
    errors, unmet = _describe_test_errors(config, run_config_test(run, config, options.config_id) if can_test else [])
    errors += unsafe
    if not is_installed and (other_binary := shutil.which("keepalived")):
        errors.append(f"keepalived_binary: {config['binary']} does not exist. Set it to {other_binary}")
    errors += [] if systemd.is_running(unit) else _check_other_daemon(config)
    # An interrupted first run has written a file whose ids and addresses the node has never used.
    is_first_start = change["action"] == "start" and not unit.get("ActiveEnterTimestamp")
    survey = survey_network(run, config, routers, [] if is_first_start else old_routers)
    errors += survey.conflicts
    warnings = [
        f"{probe['address']} is in no network of the node. Check it: clients need a route to it"
        for probe in survey.new_addresses
        if not probe["is_local"]
    ]
    warnings += check_scripts(run, new_document, config) if is_changing else []
    for message in check_services(run, config["services"] if is_changing else []):
        # In check mode, an earlier task of the play has not installed its service.
        if is_check_mode:
            warnings.append(message)
        else:
            unmet.append({"prerequisites": ["packages", "services"], "message": message})

    content = read_text(conf["path"])
    restart_units = read_restart_units(run, config["restart_units"], content, conf["text"])
    errors += [
        f"{name} is masked, so the check cannot restart its service. Unmask it, or give the check a command instead"
        for name in restart_units.masked
    ]
    missing = _list_missing(config, unit, restart_units)
    header = parse_header(content)
    passwords = [*list_passwords(old_document), *list_passwords(new_document)]
    diffs = [
        *diff_entries([*config["support_files"], config["drop_in"]]),
        diff_texts(conf["path"], content, conf["content"], _SECRET_KEYWORDS),
        *(
            diff_texts(f"{path} (stays, and is no longer read)", read_text(path), "", _SECRET_KEYWORDS)
            for path in old_document.included_paths
            if path not in new_document.included_paths
        ),
    ]
    return {
        **change,
        **summary,
        "errors": [mask_secrets(error, passwords) for error in errors],
        "unmet": unmet,
        "warnings": warnings,
        "is_pending": is_changing or bool(missing) or not is_installed,
        "diffs": [mask_secrets(diff, passwords) for diff in diffs if diff],
        "is_installed": is_installed,
        "missing": missing,
        "new_addresses": survey.new_addresses,
        "unit_file_state": unit.get("UnitFileState", ""),
        "is_unit_current": unit.get("NeedDaemonReload") == "no" and not find_differing([config["drop_in"]]),
        "has_disabled_units": bool(restart_units.disabled),
        "obsolete_units": restart_units.obsolete,
        "needs_backup": content not in ("", conf["content"]) and (header.is_edited or not header.shared_hash),
    }


def _check_files_of_root(config: Config, config_id: str) -> list[str]:
    """The directories of the role's own files are checked with its footprint."""
    conf = config["conf"]
    reason = describe_unsafe_files([config["binary"]])
    reason = reason or describe_unsafe_includes(conf["text"], conf["path"], config_id)
    return [format_refusal("keepalived runs", reason)] if reason else []


def _list_differing_files(config: Config) -> list[str]:
    conf = config["conf"]
    return [conf["path"]] * (read_text(conf["path"]) != conf["content"]) + find_differing([config["drop_in"]])


def describe_file(document: Document, salt: str) -> FileSummary:
    """Return what the rules need. A keyed hash stands for each password, so equal passwords stay equal."""
    routers, unreadable = read_routers(document)
    for router in routers:
        router["authentication"] = hmac.digest(salt.encode(), router["authentication"].encode(), "sha256").hex()
    global_defs = merge_blocks(document.statements, "global_defs")
    return {
        "routers": routers,
        "has_dynamic_interfaces": find_last(global_defs, "dynamic_interfaces") is not None,
        "file_errors": check_file(document, routers),
        "weighted_checks": read_weighted_checks(document),
        "maintenance_file": find_maintenance_file(document),
        "direct_routing": find_direct_routing(document),
        "unchecked_instances": find_unchecked_instances(document),
        "unreadable": unreadable,
    }


def check_services(run: Run, names: Sequence[str]) -> list[str]:
    """Return a message for each checked service that this node does not have."""
    return [
        f"keepalived_scripts: {name} is not installed, so its check would fail. Correct the name, or install it first"
        for name, unit in systemd.read_units(run, names, "LoadState").items()
        if unit.get("LoadState") == "not-found"
    ]


def _check_other_daemon(config: Config) -> list[str]:
    """Return an error if keepalived runs with this file in another unit. Both daemons would become master."""
    pid = find_daemon(config["conf"]["path"])
    if not pid:
        return []
    return [
        f"keepalived (process {pid}) runs with {config['conf']['path']}, but not in {config['service_name']}.service. "
        "Set keepalived_service_name to its unit, or stop it first"
    ]


def check_scripts(run: Run, document: Document, config: Config) -> list[str]:
    """Return a warning for each check that cannot run. Version 2.2 does not find them in its own test."""
    return find_blocked_scripts(run, document, [path for entry in config["support_files"] for path in entry["path"]])


def find_blocked_scripts(run: Run, document: Document, role_files: Sequence[str] = ()) -> list[str]:
    """Return why checks cannot run, except for the programs that the role has yet to install."""
    default_user = get_value(merge_blocks(document.statements, "global_defs"), "script_user", "root")
    warnings = []
    for check in find_all(document.statements, "vrrp_script"):
        script = find_last(check.block, "script")
        user = get_value(check.block, "user", default_user)
        if script is None or (program := script.value.partition(" ")[0]) in role_files:
            continue
        path = shutil.which(program)
        if not path:
            advice = (
                "is not executable. Correct its mode" if os.path.exists(program) else "is not on the node. Install it"
            )
            warnings.append(f"{script.location}: keepalived would ignore this check, because {program} {advice}")
        elif os.path.islink(path) and os.path.basename(os.path.realpath(path)) in _MULTI_CALL_PROGRAMS:
            warnings.append(
                f"{script.location}: keepalived follows the link {program}, and may run it under another name, so "
                "that this check always fails. Call it from a script"
            )
        elif interpreter := find_missing_interpreter(path):
            warnings.append(f"{script.location}: {program} needs {interpreter}, which is not on the node. Install it")
        elif not _may_execute(run, user, path):
            warnings.append(
                f"{script.location}: the user {user} may not run {program}, so this check cannot work. Correct the "
                "modes of that file and its directories, or give the check another user"
            )
    return warnings


def _may_execute(run: Run, user: str, path: str) -> bool:
    """Return whether a user may run a program. A user that does not exist yet is tested as 'nobody'."""
    if user == "root" or os.geteuid() or not shutil.which("runuser"):
        return True
    return run(["runuser", "--user", user if has_user(user) else "nobody", "--", "test", "-x", path])[0] == 0


def list_restart_reasons(run: Run, config: Config, pid: int, config_file: str) -> list[str]:
    """Return why a running daemon has to restart, apart from changes in keepalived.conf."""
    reasons = []
    if config_file != config["conf"]["path"]:
        reasons.append(f"it reads {config_file}, not {config['conf']['path']}")
    if systemd.read_revision(pid) != systemd.parse_revision(config["drop_in"]["content"]):
        reasons.append("the settings of its unit have changed")
    elif systemd.is_edited(read_text(config["drop_in"]["path"][0]), config["drop_in"]["content"]):
        reasons.append("the settings of its unit were edited by hand")
    if config["version"] and config["version"] not in (versions := packages.read_versions(run, config["package"])):
        reasons.append(f"version {config['version']} is wanted, {versions[0] if versions else 'another'} is installed")
    return reasons


def _read_running_config(
    run: Run, config: Config, unit: systemd.Unit, options: Options, old_document: Document
) -> Optional[RunningConfig]:
    """Return the configuration of the running keepalived, with reasons to restart or reload it. None if stopped."""
    if not systemd.is_running(unit):
        return None
    loaded_at = systemd.parse_timestamp(unit, "StateChangeTimestamp")
    paths = [path for path in (options.config_file, *old_document.included_paths) if os.path.exists(path)]
    # A file from the future was written while the clock was wrong.
    reload_reasons = [
        f"it has not loaded {path}" for path in paths if loaded_at < os.stat(path).st_mtime <= time.time()
    ]
    if read_text(options.config_file) != config["conf"]["content"]:
        reload_reasons = ["keepalived.conf has other comments or another layout"]
    reload_reasons += [f"{path} differs" for path in find_differing([config["drop_in"]])]
    restart_reasons = list_restart_reasons(run, config, systemd.get_main_pid(unit), options.config_file)
    return RunningConfig(old_document, restart_reasons, reload_reasons)


def _describe_test_errors(config: Config, lines: Sequence[str]) -> tuple[list[str], list[Unmet]]:
    """Split the errors of ``keepalived --config-test`` into final ones, and those that the role node may resolve."""
    errors: list[str] = []
    unmet: list[Unmet] = []
    for line in lines:
        match = re.match(r"\(Line (\d+)\) *(.*)", line)
        location = format_location(config["conf"], int(match[1]) if match else 0)
        message = f"{location}: keepalived does not accept this: {match[2] if match else line}"
        if _IS_MISSING.search(line):
            unmet.append({"prerequisites": ["network", "packages", "services"], "message": message})
        else:
            errors.append(message)
    return errors, unmet


def _list_missing(config: Config, unit: systemd.Unit, restart_units: RestartUnits) -> list[str]:
    """Return the user, support files, kernel settings and units that the role has yet to install."""
    missing = [] if has_user(config["user"]) else [f"user {config['user']}"]
    missing += [f"file {path}" for path in find_differing(config["support_files"])]
    if not os.path.isdir(config["runtime_dir"]):
        missing.append(f"directory {config['runtime_dir']}")
    for name, value in config["sysctl"].items():
        path = "/proc/sys/" + (name if "/" in name else name.replace(".", "/"))
        if os.path.exists(path) and read_text(path).split() != value.split():
            missing.append(f"kernel setting {name}={value}")
    missing += [f"unit {name}" for name in restart_units.missing]
    missing += [f"{name} has to be disabled" for name in restart_units.obsolete]
    # systemd refuses every request for such a unit. The tag config replaces the drop-in, and enables the unit.
    if unit.get("LoadState") == "bad-setting":
        return missing
    if unit.get("NeedDaemonReload") == "yes" or restart_units.needs_reload:
        missing.append("systemd has not read changed unit files")
    if (unit.get("UnitFileState") == "enabled") != config["enabled"] and not config["is_stopped_by_hand"]:
        missing.append(f"{config['service_name']}.service has to be {'enabled' if config['enabled'] else 'disabled'}")
    return missing
