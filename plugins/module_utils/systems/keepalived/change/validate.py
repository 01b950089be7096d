# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate, on the node: does keepalived accept the new files, and what does the change take?

This depends on what the node has and runs, not on what a task has just changed. So the next run finishes one that was
interrupted between writing and loading.
"""

from __future__ import annotations

import math
import os
import re
import shutil
from collections.abc import Iterator, Sequence
from typing import Optional

from ....catalogue.finding import Finding, FindingData
from ....catalogue.new_checks import NewCheck, try_new_check
from ....catalogue.output import format_problem
from ....host import network, packages, systemd
from ....host.files import diff_entries, find_differing, is_written_since, read_text
from ....host.inspection import Inspector
from ....host.process import Run
from ....pipeline.rendered_files import RenderedFile, format_location, mask_secrets
from ....pipeline.types import Unmet
from ....trust.commands import describe_unsafe_command
from ....trust.files import format_refusal
from ..config.calls import CURL, PRIMARY_CHECK, Call, list_calls
from ..config.checks import list_tracked_calls
from ..config.header import parse_header
from ..config.options import Options, find_daemon, read_options
from ..config.parser import Document, parse_config
from ..config.preprocessor import read_matching_files
from ..config.restart_units import RestartUnits, read_restart_units
from ..config.routers import list_passwords, list_vips, read_routers
from ..read.config_test import (
    describe_test_error,
    describe_unsafe_includes,
    has_user,
    run_config_test,
    split_line_number,
)
from ..read.files import describe_files
from ..read.scripts import check_scripts
from ..read.zipapps import find_leftovers
from ..types import Config, Validation
from .changes import RunningConfig, decide_change
from .diffs import diff_configs
from .survey import survey_network

_PROPERTIES = ("LoadState", "ActiveState", "MainPID", "UnitFileState", "NeedDaemonReload", "StateChangeTimestamp")
#: errors of keepalived's test that may go away when the node has its interfaces and packages
_IS_MISSING = re.compile(r"(?i)not found|n.t exist|non-existent|unable to access|cannot find|no such file")


def validate_node(run: Run, config: Config, is_check_mode: bool) -> Validation:
    """Return the validation of this node. Changes nothing."""
    conf = config["conf"]
    unit = systemd.read_unit(run, f"{config['service_name']}.service", *_PROPERTIES, "ActiveEnterTimestamp")
    options = read_options(systemd.get_main_pid(unit) if systemd.is_running(unit) else 0, conf["path"])
    new_document = parse_config(conf["text"], conf["path"], options.config_id, read_matching_files, conf["template"])
    routers = read_routers(new_document)[0]
    old_document = parse_config(
        read_text(options.config_file), options.config_file, options.config_id, read_matching_files
    )
    old_routers = read_routers(old_document)[0]
    change = decide_change(_read_running_config(run, config, unit, options, old_document), new_document)
    if config["is_stopped_by_hand"] and change["action"] == "start":
        change["reasons"] = [f"{path} differs" for path in _list_differing_files(config)]
        change["other_reasons"] = change["reasons"]
        change["action"] = "write" if change["reasons"] else "none"

    is_installed = os.path.exists(config["binary"])
    is_changing = change["action"] != "none"
    unsafe = _check_files_of_root(config, options.config_id, new_document) if is_changing else []
    can_test = is_installed and is_changing and not unsafe
    test_errors = run_config_test(run, config, options.config_id) if can_test else []
    findings, unmet = _describe_test_errors(config, test_errors)
    role_files = [path for entry in config["support_files"] for path in entry["path"]]
    check_packages = ["curl"] if config["needs_curl"] and not os.path.exists(CURL) else []
    findings += check_scripts(run, new_document, [*role_files, CURL] if check_packages else role_files)
    files = describe_files(Inspector(run, config["salt"]), new_document, parse_header(conf["content"]), findings)
    errors = unsafe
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
    services = config["services"] if is_changing else []
    for message in check_services(run, services):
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
    missing = [*(f"package {name}" for name in check_packages), *_list_missing(config, unit, restart_units)]
    leftovers = find_leftovers(role_files)
    missing += [f"{path} has to be removed" for path in leftovers]
    header = parse_header(content)
    passwords = [*list_passwords(old_document), *list_passwords(new_document)]
    diffs = [
        *diff_entries([*config["support_files"], config["drop_in"]]),
        _diff_config(conf, options.config_file),
        *(
            diff_configs(f"{path} (stays, and is no longer read)", read_text(path), "")
            for path in old_document.included_paths
            if path not in new_document.included_paths
        ),
    ]
    return {
        **change,
        **files,
        "errors": [mask_secrets(error, passwords) for error in errors],
        "findings": list(_try_new_checks(run, old_document, new_document)) if is_changing and not unsafe else [],
        "unmet": unmet,
        "warnings": warnings,
        "is_pending": is_changing or bool(missing) or not is_installed,
        "diffs": [mask_secrets(diff, passwords) for diff in diffs if diff],
        "is_installed": is_installed,
        "check_packages": check_packages,
        "missing": missing,
        "leftovers": leftovers,
        "longest_check_s": _compute_longest_check_s(old_document),
        "new_addresses": survey.new_addresses,
        "unit_file_state": unit.get("UnitFileState", ""),
        "is_unit_current": unit.get("NeedDaemonReload") == "no" and not find_differing([config["drop_in"]]),
        "has_disabled_units": bool(restart_units.disabled),
        "obsolete_units": restart_units.obsolete,
        "needs_backup": content not in ("", conf["content"]) and (header.is_edited or not header.shared_hash),
    }


def _compute_longest_check_s(document: Document) -> int:
    """Return the longest timeout of a health check, or 0."""
    timeouts = [float(call.options.get("timeout", 0)) for call in list_calls(document) if call.kind == "health"]
    return math.ceil(max(timeouts, default=0))


def _try_new_checks(run: Run, old: Document, new: Document) -> Iterator[FindingData]:
    """Only a check for the primary takes the VIP from all nodes if it fails on all."""
    for router in read_routers(old)[0]:
        name = router["name"]
        known = [_describe_check(name, call) for call in _list_primary_checks(old, name)]
        for call in _list_primary_checks(new, name):
            check = _describe_check(name, call)
            if check in known:
                continue
            interfaces = network.parse_interfaces(link for link in network.read_links(run) if link["ifname"] != "lo")
            if any(entry["address"] in list_vips([router]) for entries in interfaces.values() for entry in entries):
                yield from try_new_check(check)


def _list_primary_checks(document: Document, instance: str) -> list[Call]:
    calls = list_tracked_calls(document, instance)
    return [call for call in calls if call.kind == "health" and call.section.value.startswith(PRIMARY_CHECK)]


def _describe_check(instance: str, call: Call) -> NewCheck:
    return NewCheck(instance, [call.page] if call.page else call.command, call.user, float(call.options["timeout"]))


def _diff_config(conf: RenderedFile, path_in_use: str) -> str:
    """Return the change of the configuration. A daemon that was started with -f has another file than it will get."""
    title = path_in_use
    if path_in_use != conf["path"]:
        title += f" (in use now; it stays, and keepalived reads {conf['path']} afterwards)"
    return diff_configs(title, read_text(path_in_use), conf["content"])


def _check_files_of_root(config: Config, config_id: str, document: Document) -> list[str]:
    """The directories of the role's own files are checked with its footprint."""
    if document.is_cut_off:
        return [f"keepalived.conf cannot be read to its end: {'; '.join(document.unreadable)}"]
    conf = config["conf"]
    reason = describe_unsafe_command([config["binary"]])
    reason = reason or describe_unsafe_includes(conf["text"], conf["path"], config_id)
    return [format_refusal("keepalived runs", reason)] if reason else []


def _list_differing_files(config: Config) -> list[str]:
    conf = config["conf"]
    return [conf["path"]] * (read_text(conf["path"]) != conf["content"]) + find_differing([config["drop_in"]])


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


def list_restart_reasons(run: Run, config: Config, pid: int, config_file: str, loaded_at: float) -> list[str]:
    """Return why a running daemon has to restart, apart from changes in keepalived.conf.

    ``loaded_at``: the time of its start or its last reload.
    """
    drop_in = config["drop_in"]["path"][0]
    reasons = []
    if config_file != config["conf"]["path"]:
        reasons.append(f"it reads {config_file}, not {config['conf']['path']}")
    if staleness := systemd.find_staleness(pid, drop_in, config["drop_in"]["content"], loaded_at):
        texts = {
            systemd.Staleness.REVISION: "the settings of its unit have changed",
            systemd.Staleness.EDITED: "the settings of its unit were edited by hand",
            systemd.Staleness.UNLOADED: f"it has not loaded {drop_in}",
        }
        reasons.append(texts[staleness])
    reasons += [f"it has lost the interface {name}" for name in config["lost_interfaces"]]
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
    paths = (options.config_file, *old_document.included_paths)
    reload_reasons = [f"it has not loaded {path}" for path in paths if is_written_since(path, loaded_at)]
    if read_text(options.config_file) != config["conf"]["content"]:
        reload_reasons = ["keepalived.conf has other comments or another layout"]
    reload_reasons += [f"{path} differs" for path in find_differing([config["drop_in"]])]
    restart_reasons = list_restart_reasons(run, config, systemd.get_main_pid(unit), options.config_file, loaded_at)
    return RunningConfig(old_document, restart_reasons, reload_reasons)


def _describe_test_errors(config: Config, lines: Sequence[str]) -> tuple[list[Finding], list[Unmet]]:
    """Split the errors of ``keepalived --config-test`` into final ones, and those that the role node may resolve."""
    errors: list[Finding] = []
    unmet: list[Unmet] = []
    for line in lines:
        number, text = split_line_number(line)
        error = describe_test_error(text, format_location(config["conf"], number))
        if _IS_MISSING.search(line):
            unmet.append({"prerequisites": ["network", "packages", "services"], "message": format_problem(error)})
        else:
            errors.append(error)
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
