# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate for SBD: what this node lacks, and what has to change on it."""

from __future__ import annotations

import os
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ....host.files import diff_texts, read_text
from ....host.process import HostError, Run
from ..config.sbd import fencing, files
from ..config.sbd.types import DROP_IN_PATH, SbdChange, SbdConfig, SbdState
from ..read import sbd_devices as devices
from ..types import Config, Validation
from .patch import CibPatcher

IN_CONTAINER = (
    "pacemaker_sbd_enabled: this node is a container. SBD would reset the kernel of its host, with all that runs "
    "there. Use a virtual or a real machine. To try the rest here, set pacemaker_sbd_enabled to false, and declare "
    "another fence device or pacemaker_without_fencing"
)


def make_no_change() -> SbdChange:
    """Return the change of a node on which SBD stays as it is."""
    return SbdChange(reasons=[], files_differ=False, removed_paths=[], is_foreign=False, disks=[], withdrawn_ids=[])


def validate_sbd(run: Run, config: Config, validation: Validation) -> None:
    """Add the errors, the diffs and the change of SBD to a validation. A foreign SBD is left alone."""
    sbd = config["sbd"]
    state = config["sbd_state"]
    change = validation["sbd"]
    if sbd is None:
        if state["is_managed"]:
            change["reasons"].append("SBD is switched off")
            change["files_differ"] = True
            # The settings go last: by them, the next run knows that this SBD is the role's.
            change["removed_paths"] = [DROP_IN_PATH, files.get_config_path(config["params"])]
            for path in change["removed_paths"]:
                validation["diffs"] += filter(None, [diff_texts(path, read_text(path), "")])
        return
    if devices.is_container(run):
        validation["errors"].append(IN_CONTAINER)
        return
    text = read_text(sbd["file"]["path"])
    diffs = [
        diff_texts(file["path"], read_text(file["path"]), file["content"]) for file in (sbd["file"], sbd["drop_in"])
    ]
    validation["diffs"] += filter(None, diffs)
    change["reasons"] += list_reasons(sbd, state, text, read_text(DROP_IN_PATH))
    change["files_differ"] = any(diffs) or not state["is_enabled"]
    change["is_foreign"] = bool(text) and not state["is_managed"]
    may_replace = config["params"]["replace_config"] or config["params"]["adopted"]
    if change["is_foreign"] and state["is_running"] and not may_replace:
        validation["errors"].append(
            f"sbd runs here with a {sbd['file']['path']} that this role did not write. To keep it, remove "
            "pacemaker_sbd_enabled. To replace it, set pacemaker_replace_config=true; a dated copy is kept"
        )
    _validate_watchdog(sbd["watchdog"], validation)
    is_set_up = (state["is_managed"] or state["is_running"]) and not config["values"]["reset_reason"]
    configured = files.list_devices(files.parse_present_settings(text)) if is_set_up else []
    _validate_disks(run, sbd["devices"], configured, validation)


def list_reasons(sbd: SbdConfig, state: SbdState, text: str, drop_in: str) -> Iterator[str]:
    """Yield why sbd has to start or restart. The role writes its settings only while it is stopped."""
    if not state["is_running"]:
        yield "sbd does not run"
        return
    present = files.parse_present_settings(text)
    wanted = files.parse_present_settings(sbd["file"]["text"])
    changed = [name for name in sorted({*present, *wanted}) if present.get(name) != wanted.get(name)]
    yield from (f"{name} changes" for name in changed)
    if not changed and not drop_in:
        yield "the unit of sbd changes"


def _validate_watchdog(path: str, validation: Validation) -> None:
    if not os.path.exists(path):
        message = (
            f"pacemaker_sbd_watchdog: {path} does not exist, and SBD needs a watchdog. Give the machine one, and name "
            "its driver in node_watchdog_module (softdog only where there is no other)"
        )
        validation["unmet"].append({"prerequisites": ["watchdog"], "message": message})
    elif reason := devices.check_watchdog(path):
        validation["errors"].append(f"pacemaker_sbd_watchdog: {path} {reason}")


def _validate_disks(run: Run, paths: list[str], configured: list[str], validation: Validation) -> None:
    disks = []
    for path in paths:
        try:
            disks.append(devices.read_disk(run, path, configured))
        except FileNotFoundError:
            message = f"pacemaker_sbd_devices: {path} does not exist. Attach the disk, or correct the path"
            validation["unmet"].append({"prerequisites": ["disks"], "message": message})
        except (HostError, OSError) as error:
            validation["errors"].append(f"pacemaker_sbd_devices: cannot tell what {path} holds: {error}")
    names = [disk["serial"] or os.path.realpath(disk["path"]) for disk in disks]
    if len(set(names)) < len(names):
        validation["errors"].append("pacemaker_sbd_devices: two paths lead to the same disk. Name each disk once")
    if len(disks) == len(paths):
        validation["sbd"]["disks"] = disks


def validate_sbd_fencing(patcher: CibPatcher, live: Element, config: Config, validation: Validation) -> None:
    """Take out of ``live`` what the run withdraws before sbd stops, and check the new CIB. Raises ValidationError."""
    sbd = config["sbd"]
    change = validation["sbd"]
    if change["reasons"] and change["files_differ"]:
        change["withdrawn_ids"] = fencing.withdraw(live, config["configuration"], sbd)
    if sbd or config["sbd_state"]["is_managed"]:
        validation["errors"] += fencing.check_cib(patcher.merge(live).cib, sbd)
