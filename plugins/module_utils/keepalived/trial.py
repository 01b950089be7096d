# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares one node with its draft, on that node: does keepalived accept it, and what does the change take?

Decided from what the node has and runs, not from what a task has just changed: a run that was interrupted between
writing and loading is finished by the next one.
"""

from __future__ import annotations

import os
import pwd
import re
import shutil
import tempfile
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..common import packages, systemd, vips
from ..common.change import Action
from ..common.files import contents, diffs, text_of
from ..common.network import Run
from ..common.revision import revision_in, revision_of
from . import changes
from .header import header_of
from .state import UNIT, arguments, config_of, moving
from .syntax import parse

#: lines with one of these are no objections
_HARMLESS = ("WARNING", "Warning", "NOTICE", "has no preference specified", "Terminated")
_NOTES = "/run/steadfast-keepalived"
#: properties of units
_ASKED = "ActiveState MainPID UnitFileState NeedDaemonReload StateChangeTimestamp".split()


@dataclass(frozen=True)
class Found:
    """What is on a node.

    ``conf``: what the running daemon reads, or what is there. ``restart_for``: why a reload is not enough.
    ``is_stale``: the file is younger than the daemon's last start or reload.
    """

    is_running: bool
    conf: str
    restart_for: Sequence[str]
    is_stale: bool


def outcome(found: Found, wanted: str) -> dict[str, Any]:
    """Return what the wanted configuration takes: ``action``, ``reasons``, ``hazards`` and ``in_step``.

    See RETURN of the module keepalived_trial.
    """
    action, reasons = _action(found, wanted)
    return {
        "action": action.value,
        "reasons": reasons,
        "hazards": changes.hazards(found.conf, wanted) if found.is_running else [],
        "in_step": changes.in_step(found.conf, wanted) if found.is_running else [],
    }


def _action(found: Found, wanted: str) -> tuple[Action, list[str]]:
    if not found.is_running:
        return Action.START, ["keepalived does not run"]
    if found.restart_for or changes.unreloadable(found.conf, wanted):
        return Action.RESTART, [*found.restart_for, *changes.unreloadable(found.conf, wanted)]
    if found.conf != wanted:
        return Action.RELOAD, changes.differences(found.conf, wanted) or ["keepalived.conf has other comments"]
    if found.is_stale:
        return Action.RELOAD, ["it has not loaded what is in keepalived.conf"]
    return Action.NONE, []


def objections(code: int, said: str) -> list[str]:
    """Return what ``keepalived --config-test`` objects to, given its exit code (negative for a signal) and output.

    keepalived 2.2.7 ends a test of a configuration with scripts by sending SIGTERM to itself, whether it likes the
    configuration or not. Then only what it said tells, warnings apart. Otherwise a test fails for warnings too.
    """
    # some things are said twice, once with the name of the file
    lines = [line.strip().replace("(keepalived.conf: ", "(") for line in said.splitlines() if line.strip()]
    if code == 0:
        return []
    if not lines and code not in (-15, 143):
        return [f"keepalived --config-test ended with {code}"]
    return list(dict.fromkeys(line for line in lines if not any(word in line for word in _HARMLESS)))


def compare(run: Run, draft: Mapping[str, Any], is_check_mode: bool) -> dict[str, Any]:
    """Return what a draft takes on this node; see RETURN of the module keepalived_trial."""
    services = [name.replace(".path", ".service") for name in draft["units"]]
    told = systemd.units(run(systemd.show([UNIT, *draft["units"], *services], *_ASKED))[1])
    unit = told.get(UNIT, {})
    is_running, is_installed = systemd.runs(unit), shutil.which("keepalived", path="/usr/sbin:/usr/bin") is not None
    read = config_of(arguments(int(unit["MainPID"]))) if is_running else draft["config_file"]
    found = Found(
        is_running=is_running,
        conf=text_of(read),
        restart_for=_restarts(run, draft, unit, read) if is_running else [],
        is_stale=is_running and _is_younger(read, systemd.moment(unit, "StateChangeTimestamp")),
    )
    does = outcome(found, draft["config"])
    ours = text_of(draft["config_file"])
    header = header_of(ours)
    is_new = bool(ours) and ours != draft["config"]
    new = vips.probe(run, set(draft["addresses"]) - set(moving(parse(found.conf))))
    outside = [
        f"keepalived_instances: {one['address']} is in no network of the node. Check it: clients need a route to it"
        for one in new
        if not one["is_local"]
    ]
    unknown = unknown_services(run, draft["services"]) if does["action"] != Action.NONE.value else []
    return {
        **does,
        "new_addresses": new,
        # in check mode, an earlier task of the play has not installed its service
        "unknown_services": [] if is_check_mode else unknown,
        "warnings_found": outside + (unknown if is_check_mode else []),
        "is_installed": is_installed,
        "objections": _tested(run, draft) if is_installed and does["action"] != Action.NONE.value else [],
        "prepare": _missing(draft, told),
        "keeps_copy": is_new and (not header.shared or header.is_edited),
        "diff": _diffs(draft, ours),
    }


def unknown_services(run: Run, names: Sequence[str]) -> list[str]:
    """Return a sentence for each checked service that this node does not have."""
    told = systemd.units(run(systemd.show(names, "LoadState"))[1]) if names else {}
    return [
        f"keepalived_scripts: {name} is not installed, so its check would fail. Correct the name, or install it first"
        for name, unit in told.items()
        if unit.get("LoadState") == "not-found"
    ]


def _is_younger(path: str, moment: float) -> bool:
    """Tell whether a file was written since. One from the future, by a clock that was wrong, tells nothing."""
    return os.path.exists(path) and moment < os.stat(path).st_mtime <= time.time()


def _restarts(run: Run, draft: Mapping[str, Any], unit: Mapping[str, str], read: str) -> list[str]:
    """Why a running daemon has to start anew, whatever its configuration says."""
    found = [f"it reads {read}, not {draft['config_file']}"] if read != draft["config_file"] else []
    wanted = revision_of("\n".join(entry.get("content", "") for entry in draft["files"]))
    if wanted and revision_in(int(unit["MainPID"])) != wanted:
        found.append("the settings of its unit have changed")
    if draft["version"]:
        versions = packages.versions(run, draft["package"])
        if draft["version"] not in versions:
            found.append(f"version {draft['version']} is wanted, {versions[0] if versions else 'another'} is here")
    return found


def _missing(draft: Mapping[str, Any], units: Mapping[str, Mapping[str, str]]) -> list[str]:
    """What has to be there beside the daemon and is not, a few words each."""
    found = []
    try:
        pwd.getpwnam(draft["user"])
    except KeyError:
        found.append(f"user {draft['user']}")
    differing = [path for path, before, after in contents(draft["files"]) if before != after]
    found += [f"file {path}" for path in differing]
    found += [] if os.path.isdir(_NOTES) else [f"folder {_NOTES}"]
    for name, wanted in draft["settings"].items():
        place = "/proc/sys/" + (name if "/" in name else name.replace(".", "/"))
        if os.path.exists(place) and text_of(place).split() != wanted.split():
            found.append(f"kernel setting {name}={wanted}")
    for name in draft["units"]:
        unit = units.get(name, {})
        if unit.get("ActiveState") != "active" or unit.get("UnitFileState") != "enabled":
            found.append(f"unit {name}")
    if any(unit.get("NeedDaemonReload") == "yes" for unit in units.values()):
        found.append("systemd has not read changed unit files")
    if (units.get(UNIT, {}).get("UnitFileState") == "enabled") != draft["is_enabled"]:
        found.append(f"{UNIT} has to be {'enabled' if draft['is_enabled'] else 'disabled'}")
    return found


def _tested(run: Run, draft: Mapping[str, Any]) -> list[str]:
    """Let keepalived test the draft in a folder of its own; return what it objects to.

    What the draft brings along and is not on the node yet – its user, its check script – does not count as missing.
    """
    text = draft["config"]
    # below /run, since keepalived trusts no script in a folder that others may write to
    folder = tempfile.mkdtemp(prefix="steadfast-trial-", dir="/run")
    os.chmod(folder, 0o755)
    try:
        for number, (path, present, wanted) in enumerate(contents(draft["files"])):
            if not present and path in text:
                place = os.path.join(folder, f"{number}-{os.path.basename(path)}")
                with open(place, "w", encoding="utf-8") as file:
                    file.write(wanted)
                os.chmod(place, 0o755)
                text = text.replace(path, place)
        try:
            pwd.getpwnam(draft["user"])
        except KeyError:
            text = re.sub(r"^( *script_user) .*$", r"\1 root", text, flags=re.MULTILINE)
        place = os.path.join(folder, "keepalived.conf")
        with open(os.open(place, os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="utf-8") as file:
            file.write(text)
        code, out, err = run(["keepalived", "--config-test", "--use-file", place])
        return objections(code, (out + err).replace(place, "keepalived.conf"))
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _diffs(draft: Mapping[str, Any], ours: str) -> list[dict[str, str]]:
    """The differences for ``--diff``, without passwords."""
    every = [*contents(draft["files"]), (draft["config_file"], ours, draft["config"])]
    return diffs(every, secret=("auth_pass", "password"))
