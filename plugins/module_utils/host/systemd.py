# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and controls systemd units."""

from __future__ import annotations

import datetime
import enum
import hashlib
import os
import re
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TypedDict

from .files import is_written_since, read_text
from .process import Run, read_environment, run_checked
from .process_table import BY_HAND_PREFIX
from .unit_commands import describe_unsafe_commands

#: property -> value, as ``systemctl show`` prints them
Unit = Mapping[str, str]

#: A unit puts a checksum of itself into the environment of its process. So the next run notices a unit that an
#: interrupted run has written, and that the process has not loaded.
REVISION = "STEADFAST_REVISION"

#: ``systemctl enable`` puts its links here, wherever the unit is.
ADMIN_DIR = "/etc/systemd/system"
#: Where people and packages put units and drop-ins, on all distributions. The first has priority.
SEARCH_PATH = (ADMIN_DIR, "/run/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system")

#: A run touches this file, with the full name of a unit appended, before it stops that unit. If the run is interrupted,
#: the next one starts the unit. The file loses its meaning with the next start, so no task has to remove it.
STOP_MARK = "/run/steadfast-stopped-"

#: SD_MESSAGE_UNIT_STARTED in sd-messages.h
_STARTED_MESSAGE = "39f53479d3a045ac8e11786248231fbf"
#: SD_MESSAGE_UNIT_STOPPING
_STOPPING_MESSAGE = "de5b426a63be47a7b6ac3eaac82e2f6f"
_RUNNING_STATES = ("active", "reloading")
#: what systemd says about a setting that it applies nevertheless
_IS_ADVICE = re.compile(r"obsolete|deprecated|legacy|not safe|unsafe")


class UnitReport(TypedDict):
    """The lines of ``systemd-analyze verify`` that concern one file."""

    #: settings that systemd would ignore, or a unit that it would not load
    errors: list[str]
    missing_programs: list[str]
    #: why root must not run its commands
    unsafe: list[str]
    warnings: list[str]


def systemctl(run: Run, *arguments: str) -> str:
    """Run systemctl, and return its output. Raises HostError."""
    return run_checked(run, ["systemctl", *arguments])


def read_units(run: Run, names: Sequence[str], *properties: str) -> dict[str, Unit]:
    """Return the properties of units by their full names. An unknown unit has ``ActiveState=inactive``."""
    if not names:
        return {}
    command = ["systemctl", "show", *names, "--timestamp=us+utc", f"--property={','.join(('Id', *properties))}"]
    return parse_units(run(command)[1])


def read_unit(run: Run, name: str, *properties: str) -> Unit:
    """Return the properties of one unit, also if the name is an alias; empty if systemd does not answer."""
    return next(iter(read_units(run, [name], *properties).values()), {})


def parse_units(output: str) -> dict[str, Unit]:
    """Return unit -> property -> value from the output of ``systemctl show``."""
    units: dict[str, Unit] = {}
    for block in output.split("\n\n"):
        properties = dict(line.split("=", 1) for line in block.splitlines() if "=" in line)
        if properties:
            units[properties.get("Id", "")] = properties
    return units


def list_commands(run: Run, *words: str) -> dict[str, list[str]]:
    """Return service -> its ExecStart, for those with one of these words in their name or their file."""
    files = [*Path(ADMIN_DIR).glob("*.service"), *Path(ADMIN_DIR).glob("*.wants/*.service")]
    # An instance of a template has no file while it is disabled.
    names = {file.name.replace("@.", "@*.") for file in files if any(word in read_text(str(file)) for word in words)}
    patterns = [pattern for word in words for pattern in (f"{word}.service", f"*{word}*.service")]
    units = read_units(run, [*sorted(names), *patterns], "ExecStart")
    return {
        name: command
        for name, unit in units.items()
        if not name.startswith(BY_HAND_PREFIX) and (command := parse_command(unit))
    }


def parse_command(unit: Unit) -> list[str]:
    """Return the words of the property ExecStart. systemd prints them without their quotes."""
    return unit.get("ExecStart", "").partition("argv[]=")[2].partition(" ; ")[0].split()


def get_main_pid(unit: Unit) -> int:
    """Return the id of the main process, or 0. Needs the property MainPID."""
    return int(unit.get("MainPID") or 0)


def is_running(unit: Unit) -> bool:
    """Return whether the main process exists. Needs the properties ActiveState and MainPID."""
    return unit.get("ActiveState") in _RUNNING_STATES and get_main_pid(unit) > 0


def starts_at_boot(run: Run, name: str) -> bool:
    """Return whether a unit is enabled."""
    file_state = read_unit(run, name, "UnitFileState").get("UnitFileState")
    # systemd generates the unit of an init script, and knows its state only when asked like this.
    if file_state == "generated":
        return run(["systemctl", "is-enabled", name])[0] == 0
    return file_state in ("enabled", "enabled-runtime")


def list_boot_triggers(run: Run, unit: Unit) -> list[str]:
    """Return the enabled socket, path and timer units that start a unit. Needs the property TriggeredBy."""
    return [name for name in sorted(unit.get("TriggeredBy", "").split()) if starts_at_boot(run, name)]


def parse_timestamp(unit: Unit, name: str) -> float:
    """Return a timestamp property in seconds since 1970, or infinity if systemd has none."""
    text = unit.get(name, "").split(" ", 1)[-1]
    for layout in ("%Y-%m-%d %H:%M:%S.%f UTC", "%Y-%m-%d %H:%M:%S UTC"):
        try:
            return datetime.datetime.strptime(text, layout).replace(tzinfo=datetime.timezone.utc).timestamp()
        except ValueError:
            continue
    return float("inf")


def describe_manual_stop(run: Run, name: str, *, may_fail: bool = False) -> str:
    """Return a warning with the command that starts a unit, if an operator has stopped it. Otherwise ''.

    That is a unit that is masked and does not run. Or it ran in this boot, has ended without a failure, and no run has
    stopped it (``STOP_MARK``). ``name`` has its suffix. The caller checks that its role has set the unit up.
    ``may_fail`` is for a program that can end with an error when it is told to stop.
    """
    unit = read_unit(run, name, "LoadState", "ActiveState", "Result", "InactiveExitTimestamp")
    warning = f"{name} was stopped by hand and stays stopped. To start it:"
    if unit.get("LoadState") == "masked" and unit.get("ActiveState") in ("inactive", "failed"):
        return f"{warning} systemctl unmask {name} && systemctl start {name}"
    started_at = parse_timestamp(unit, "InactiveExitTimestamp")
    if may_fail and unit.get("ActiveState") == "failed":
        if not started_at < _read_logged_time(run, name, _STOPPING_MESSAGE, "JOB_TYPE=stop") < float("inf"):
            return ""
    elif (unit.get("LoadState"), unit.get("ActiveState"), unit.get("Result")) != ("loaded", "inactive", "success"):
        return ""
    if started_at == float("inf"):
        # systemd forgets the times of a disabled unit when it stops.
        started_at = _read_logged_time(run, name, _STARTED_MESSAGE)
    marked_at = os.stat(STOP_MARK + name).st_mtime if os.path.exists(STOP_MARK + name) else 0.0
    return f"{warning} systemctl start {name}" if marked_at < started_at < float("inf") else ""


def mark_stop(name: str) -> None:
    """Record that this run is about to stop a unit. See ``STOP_MARK``."""
    Path(STOP_MARK + name).touch()


def _read_logged_time(run: Run, name: str, message_id: str, *more_matches: str) -> float:
    """Return when systemd has last logged a message about a unit in this boot, or infinity."""
    matches = ["_PID=1", f"UNIT={name}", f"MESSAGE_ID={message_id}", *more_matches]
    output = run(["journalctl", "--boot", "--lines=1", "--quiet", "--no-pager", "--output=short-unix", *matches])[1]
    seconds = re.match(r"\d+\.\d+", output)
    return float(seconds[0]) if seconds else float("inf")


def read_journal(run: Run, unit: str, lines: int = 20) -> str:
    """Return the last lines that a unit has logged."""
    return run(["journalctl", f"--unit={unit}", f"--lines={lines}", "--no-pager", "--output=cat"])[1].strip()


def verify_changed_units(run: Run, units: Mapping[str, str]) -> dict[str, UnitReport]:
    """Return path -> report for those units (path -> text) whose settings differ from the installed file."""
    return {
        path: verify_unit(run, path, text)
        for path, text in units.items()
        if _list_settings(text) != _list_settings(read_text(path))
    }


def _list_settings(unit_text: str) -> list[str]:
    """Return the lines without the header and the revision, which a role adds."""
    lines = unit_text.partition(f"\n[Service]\nEnvironment={REVISION}=")[0].splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def verify_unit(run: Run, path: str, text: str) -> UnitReport:
    """Return what systemd says about a new unit, or a new drop-in of an installed unit. Changes nothing."""
    file = Path(path)
    is_drop_in = file.parent.suffix == ".d"
    # systemd tests only instances of a template unit.
    unit = (file.parent.stem if is_drop_in else file.name).replace("@.", "@test.")
    with tempfile.TemporaryDirectory(prefix="steadfast-unit-") as directory:
        # It hides the present file of the same name. The colon keeps systemd's own directories in the search path.
        copy = Path(directory, file.parent.name if is_drop_in else "", file.name)
        copy.parent.mkdir(exist_ok=True)
        copy.write_text(text, encoding="utf-8")
        code, output, error_output = run(
            ["env", f"SYSTEMD_UNIT_PATH={directory}:", "systemd-analyze", "verify", "--man=no", unit]
        )
    user = read_unit(run, unit, "User").get("User", "") if is_drop_in else ""
    unsafe = describe_unsafe_commands(f"User={user}\n{text}")
    report = UnitReport(errors=[], missing_programs=[], warnings=[], unsafe=unsafe)
    for line in dict.fromkeys((output + error_output).replace(str(copy), path).splitlines()):
        if line.startswith(f"{path}:"):
            report["warnings" if _IS_ADVICE.search(line) else "errors"].append(line)
        elif line.startswith(f"{unit}: ") and "Refusing" in line:
            report["errors"].append(line)
        elif line.startswith(f"{unit}: ") and "is not executable" in line:
            report["missing_programs"].append(line)
    if code and not (report["errors"] or report["missing_programs"]):
        report["warnings"].append(f"not checked: systemd could not test {path}: {error_output.strip()[-200:]}")
    return report


def add_revision(unit_text: str, other_checksum: str = "") -> str:
    """Return the text of a unit or drop-in with its revision appended.

    ``other_checksum`` covers what else needs a restart when it changes, such as the program.
    """
    revision = hashlib.sha256((other_checksum + unit_text).encode()).hexdigest()
    return f"{unit_text}\n[Service]\nEnvironment={REVISION}={revision}\n"


def parse_revision(unit_text: str) -> str:
    """Return the revision that a unit gives to its process, or ''."""
    revisions = re.findall(rf"(?m)^Environment={REVISION}=(\S+)$", unit_text)
    return revisions[-1] if revisions else ""


def read_revision(pid: int) -> str:
    """Return the revision that a process was started with, or ''."""
    return read_environment(pid).get(REVISION, "")


def _is_edited(unit_text: str, wanted_text: str) -> bool:
    """Return whether a unit has the wanted revision, but other settings. Then its revision proves nothing."""
    settings, wanted = (re.findall(r"(?m)^[ \t]*(\w.*?)[ \t]*$", text) for text in (unit_text, wanted_text))
    return parse_revision(unit_text) == parse_revision(wanted_text) != "" and settings != wanted


class Staleness(enum.Enum):
    """Why a process does not run the unit that it should."""

    #: It was started with another revision.
    REVISION = "revision"
    #: The unit was edited by hand, which leaves the revision as it was.
    EDITED = "edited"
    #: The unit is right, but newer than the process: an interrupted run has repaired such an edit.
    UNLOADED = "unloaded"


def compare_units(started_text: str, wanted_text: str) -> Staleness | None:
    """Return why a process that was started from the first unit does not run the second, or None if it does."""
    if parse_revision(started_text) != parse_revision(wanted_text):
        return Staleness.REVISION
    return Staleness.EDITED if _is_edited(started_text, wanted_text) else None


def find_staleness(pid: int, path: str, wanted_text: str, loaded_at: float, revision: str = "") -> Staleness | None:
    """Return why a running process does not run the wanted unit or drop-in at ``path``, or None if it does.

    ``loaded_at``: when it started, or last loaded the unit. ``revision``: only if it is not a part of the unit.
    """
    if read_revision(pid) != (revision or parse_revision(wanted_text)):
        return Staleness.REVISION
    present_text = read_text(path)
    if _is_edited(present_text, wanted_text):
        return Staleness.EDITED
    if present_text == wanted_text and is_written_since(path, loaded_at):
        return Staleness.UNLOADED
    return None
