# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which stages a change needs, by the table ``collection/what-to-test.txt``."""

from __future__ import annotations

import functools
import os
import subprocess
from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import Path

from results import CODE, run_git

ROOT = Path(__file__).resolve().parents[2]
TABLE = ROOT / "collection" / "what-to-test.txt"
#: as the names of their files and stages begin
SYSTEMS = ("heartbeat", "keepalived", "pacemaker", "redis", "elasticsearch", "tomcat")
_OTHER_NAMES = {"mod_jk": "tomcat", "module_utils/daemon/": "module_utils/heartbeat/", "readme": "heartbeat"}


@functools.cache
def read_groups() -> dict[str, list[str]]:
    """Return the groups of ``collection/stages.mk`` with their stages."""
    output = subprocess.check_output(["make", "print-groups"], cwd=ROOT, env={"PATH": os.environ["PATH"]}, text=True)
    return {name: list(dict.fromkeys(stages)) for name, *stages in map(str.split, output.splitlines())}


def list_stages() -> list[str]:
    """Return the stages of gate and rotation, in their order."""
    return [*read_groups()["GATE"], *read_groups()["ROTATION"]]


@functools.cache
def read_table() -> list[tuple[list[str], list[str]]]:
    """Return the patterns of files and of stages of each row."""
    lines = TABLE.read_text(encoding="utf-8").splitlines()
    rows = [line.split("->") for line in lines if line and not line.startswith("#")]
    return [(files.split(), stages.split()) for files, stages in rows]


def name_systems(text: str) -> str:
    """Return a path or the name of a test, with the name of the system in place of its other names."""
    for name, system in _OTHER_NAMES.items():
        text = text.replace(name, system)
    return text


def expand_stages(word: str, system: str) -> list[str]:
    """Return the stages that a word on the right side of the table stands for."""
    groups = read_groups()
    if word == "OF_SYSTEM":
        stages = [*groups["GATE"], *expand_stages("core-*", system), *groups["LONG_LISTS"]]
        return [stage for stage in stages if system in name_systems(stage)]
    return groups.get(word) or [stage for stage in list_stages() if fnmatchcase(stage, word.replace("SYSTEM", system))]


@functools.cache
def _look_up(path: str) -> frozenset[str]:
    path = name_systems(path)
    for patterns, words in read_table():
        for system in SYSTEMS:
            if any(fnmatchcase(path, pattern.replace("SYSTEM", system)) for pattern in patterns):
                return frozenset(stage for word in ("CHECK", *words) for stage in expand_stages(word, system))
    raise SystemExit(f"No row of {TABLE} matches {path}. End the table with a row for *.")


def list_needed_stages(paths: Iterable[str]) -> list[str]:
    """Return what a change of these files needs."""
    needed = {stage for path in paths for stage in _look_up(path)}
    return [stage for stage in list_stages() if stage in needed]


def list_changed_files(since: str, until: str | None = None) -> list[str]:
    """Return the files that differ between two commits, or from the checkout. Raises CalledProcessError."""
    if until:
        return run_git("diff", "--name-only", "--no-renames", since, until, *CODE).splitlines()
    changed = run_git("diff", "--name-only", "--no-renames", since, *CODE)
    added = run_git("ls-files", "--others", "--exclude-standard", *CODE)
    return [*changed.splitlines(), *added.splitlines()]
