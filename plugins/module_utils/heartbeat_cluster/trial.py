# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares one node with its draft, on that node: can the daemon run it there, and what does the change take?

Decided from what the node has and runs, not from what a task has just changed: a run that was interrupted between
writing and loading is finished by the next one.
"""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Optional

from ..common import systemd, vips
from ..common.change import Action
from ..common.files import contents, differing, diffs, sum_of
from ..common.network import Run
from ..common.revision import revision_in, revision_of
from ..heartbeat.cli.check import check
from ..heartbeat.settings.fingerprint import configuration_hash
from ..heartbeat.settings.load import load_directory, local_node_name
from ..heartbeat.settings.model import Configuration
from ..heartbeat.settings.this_machine import ThisMachine
from . import answers, beside, changes, migration_trial
from .state import Ask, linux_ha_process
from .units import UNIT, is_foreign

_FILES = ("ha.cf", "authkeys", "haresources")
_IS_PYTHON = "import sys; sys.exit(sys.version_info < (3, 9))"


@dataclass(frozen=True)
class Found:
    """What is on a node.

    ``differing``: path -> what a difference there needs (reload or restart), for the files that differ from the wanted.
    ``revision``: the revision of daemon and unit that the process was started with, None when it tells none.
    ``configuration_hash``: of the configuration that the daemon runs, None when it does not answer.
    ``reload_for``: why it has to load the same files once more.
    """

    is_running: bool
    differing: Mapping[str, Action]
    revision: Optional[str]
    configuration_hash: Optional[str]
    reload_for: Sequence[str] = ()


def outcome(found: Found, revision: str, wanted_hash: str) -> tuple[Action, list[str]]:
    """Return what this node needs to run the wanted revision and configuration, and, for people, why."""
    reasons = [f"{path} differs" for path in found.differing] + list(found.reload_for)
    needed = set(found.differing.values()) | ({Action.RELOAD} if found.reload_for else set())
    if not found.is_running:
        return Action.START, ["heartbeat does not run"]
    if found.revision != revision:
        if Action.RESTART not in needed:
            reasons.append("the daemon was started from an earlier version of its files")
        needed.add(Action.RESTART)
    if found.configuration_hash is None:
        needed.add(Action.RESTART)
        reasons.append("the daemon does not answer on its control socket")
    elif wanted_hash and found.configuration_hash != wanted_hash:
        needed.add(Action.RELOAD)
        if not found.differing:
            reasons.append("the daemon has not loaded the configuration that is in its files")
    return next((one for one in (Action.RESTART, Action.RELOAD) if one in needed), Action.NONE), reasons


class SoonThisMachine(ThisMachine):
    """This machine as it will be once the role has created its users, and others have installed what they will."""

    def __init__(self, config_directory: str, future_users: Iterable[str], is_installed: bool) -> None:
        super().__init__(config_directory)
        self._future_users = future_users
        self._is_installed = is_installed

    def user_exists(self, name: str) -> bool:
        """Tell whether it will be there."""
        return not self._is_installed or name in self._future_users or super().user_exists(name)

    def is_executable(self, path: str) -> bool:
        """Tell whether it will be there."""
        return not self._is_installed or super().is_executable(path)


def compare(run: Run, ask: Ask, draft: Mapping[str, Any], is_installed: bool) -> dict[str, Any]:
    """Return what a draft takes on this node; see RETURN of the module heartbeat_trial.

    ``is_installed``: whether services and programs have to be on this machine already.
    """
    keys = {"path": [f"{draft['config_dir']}/authkeys"], "content": draft["authkeys"], "mode": "0600"}
    if draft.get("secret_ha_cf"):
        ha_cf = {"path": [f"{draft['config_dir']}/ha.cf"], "content": draft["secret_ha_cf"], "mode": "0600"}
        draft = {**draft, "config": [*draft["config"], ha_cf]}
    files = [*draft["config"], *([] if draft["keeps_config"] else [keys])]
    if draft["keeps_config"]:
        draft = {**draft, "node": local_node_name(draft["config_dir"])}
    configuration, objections, warnings = _checked(draft, files, is_installed or bool(draft["migration"]))
    told = systemd.units(run(systemd.show([os.path.basename(UNIT)], "DropInPaths", *beside.ASKED))[1])
    unit = told.get(os.path.basename(UNIT), {})
    process = int(unit.get("MainPID") or 0)
    is_linux_ha = bool(linux_ha_process())
    if systemd.runs(unit) and unit.get("FragmentPath") != UNIT and not is_linux_ha:
        objections.append(f"heartbeat.service ({unit.get('FragmentPath')}) is running and is not ours. Stop it first")
    status = _status(ask, warnings) if process and not is_linux_ha else None
    running = status is not None or systemd.runs(unit)
    revision = next(revision_of(entry["content"]) for entry in draft["config"] if UNIT in entry["path"])
    wanted_hash = configuration_hash(configuration) if configuration is not None else ""
    found = Found(
        # one that keeps crashing has a process now and then, and is no member of anything
        is_running=running,
        differing=_differing(draft, files),
        revision=revision_in(process),
        configuration_hash=status["configuration_hash"] if status else None,
        reload_for=_reloads(draft, unit, status or {}),
    )
    action, reasons = outcome(found, revision, wanted_hash)
    if action in (Action.START, Action.RESTART) and run(["env", draft["python"], "-c", _IS_PYTHON])[0]:
        objections.append(
            f"{draft['python']} is missing or older than Python 3.9, which the daemon needs. Set heartbeat_python"
        )
    missing, unknown = beside.missing(run, draft)
    three = [] if draft["keeps_config"] else [f"{draft['config_dir']}/{name}" for name in _FILES]
    foreign = [path for path in three if is_foreign(path)]
    present = load_directory(draft["config_dir"], draft["node"]).configuration
    trial = {
        "objections": objections + (unknown if is_installed else []),
        "warnings_found": warnings,
        "action": action.value,
        "reasons": reasons,
        "prepare": missing,
        **_compared(present, configuration if running else None, status),
        "new_addresses": vips.probe(run, _addresses(configuration) - _addresses(present)),
        **beside.metrics(run, draft),
        "is_running": running,
        "configuration_hash": wanted_hash,
        "foreign": foreign,
        "diff": diffs(contents([*draft["config"], *draft["files"], draft["metrics"]]), secret=("stonith_host",)),
    }
    return migration_trial.amended(trial, run, ask, draft, unit) if draft["migration"] else trial


def _checked(
    draft: Mapping[str, Any], files: Sequence[Mapping[str, Any]], is_installed: bool
) -> tuple[Optional[Configuration], list[str], list[str]]:
    """Check the wanted files in a folder of their own; return the configuration, errors and warnings."""
    wanted = draft["config_dir"]
    with tempfile.TemporaryDirectory(prefix="heartbeat-") as stage:
        for path, content in ((path, entry["content"]) for entry in files for path in entry["path"]):
            place = os.path.join(stage, os.path.basename(path))
            with open(os.open(place, os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="utf-8") as file:
                file.write(content)
        # scripts are looked for where they will be
        os.symlink(os.path.join(wanted, "resource.d"), os.path.join(stage, "resource.d"))
        machine = SoonThisMachine(wanted, [draft["user"]], is_installed)
        result = check(wanted if draft["keeps_config"] else stage, draft["node"], live=True, machine=machine)
        errors = [str(item).replace(stage, wanted) for item in result.errors()]
        warnings = [str(item).replace(stage, wanted) for item in result.warnings()]
    return result.configuration, errors, warnings


def _status(ask: Ask, warnings: list[str]) -> Optional[answers.Status]:
    """What the daemon says; when it does not, that is warned about."""
    try:
        return answers.understood(ask())
    except (OSError, ValueError, answers.BadAnswer) as error:
        warnings.append(f"the running daemon did not say what it runs: {error}")
        return None


def _differing(draft: Mapping[str, Any], files: Sequence[Mapping[str, Any]]) -> dict[str, Action]:
    """What Found.differing has."""
    found = {path: Action.RESTART if path == UNIT else Action.RELOAD for path in differing(files)}
    if local_node_name(draft["config_dir"]) != draft["node"]:
        found[f"{draft['config_dir']}/nodeinfo"] = Action.RESTART
    if sum_of(draft["artefact_path"]) != draft["artefact_sha256"]:
        found[draft["artefact_path"]] = Action.RESTART
    return found


def _reloads(draft: Mapping[str, Any], unit: Mapping[str, str], status: Mapping[str, Any]) -> list[str]:
    """Why a daemon has to load what it has loaded already. That moves nothing."""
    called = [os.path.basename(path) for path in status.get("hooks", ())]
    found = [
        f"it {'does not call' if is_wanted else 'still calls'} the hook {name}"
        for name, is_wanted in draft["hooks"].items()
        if is_wanted != (name in called)
    ]
    if draft["is_enabled"] != (unit.get("UnitFileState") == "enabled"):
        found.append(f"it has to {'start' if draft['is_enabled'] else 'stay down'} at boot")
    return found


def _addresses(configuration: Optional[Configuration]) -> set[str]:
    return {address.ip for group in configuration.groups for address in group.addresses()} if configuration else set()


def _compared(
    present: Optional[Configuration], wanted: Optional[Configuration], status: Optional[answers.Status]
) -> dict[str, Any]:
    """What the change from the present to the wanted configuration means for other nodes and for clients."""
    if wanted is None or present is None:
        return {"hazards": [], "departed": {}, "ends": []}
    peers = answers.peer_states(status) if status else {}
    stays = _addresses(wanted)
    held = [group for group in (status or {"groups": []})["groups"] if group["state"] in answers.HOLDING]
    here = [address.split("/")[0] for group in held for address in group["addresses"]]
    return {
        "hazards": list(changes.hazards(present, wanted, status)),
        "departed": {
            name: peers.get(name, "unknown") for name in present.settings.nodes if name not in wanted.settings.nodes
        },
        "ends": [address for address in here if address not in stays],
    }
