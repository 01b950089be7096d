# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The log of test results, ``tests/results.jsonl``. Lines are only added, so a pass never hides a failure."""

from __future__ import annotations

import dataclasses
import json
import os
import platform
import subprocess
import time
from collections.abc import Mapping
from pathlib import Path

LOG = Path("tests/results.jsonl")
#: What test runs and `make release` write. A change of these files is no change of the code.
OUTPUTS = (
    str(LOG),
    "tests/matrix/*.json",
    "docs/tested.md",
    "docs/drills/matrix.md",
    "CHANGELOG.md",
    "changelogs/changelog.yaml",
)
#: all other files, as arguments of git
CODE = ("--", ".", *(f":!{path}" for path in OUTPUTS))


@dataclasses.dataclass(frozen=True)
class Result:
    """One line of the log."""

    commit: str
    #: a stage, which is a target of make, or the id of a pytest test
    test: str
    #: "passed" or "failed"; "explained" or "removed" with the cause of a failure; "begun" for a release
    verdict: str
    seconds: int = 0
    #: UTC, ISO 8601
    time: str = ""
    #: the machine, versions, or the cause
    details: Mapping[str, str] = dataclasses.field(default_factory=dict)


def run_git(*arguments: str) -> str:
    """Return the output of git. Raises CalledProcessError."""
    # The lab's tests run as root, in a checkout that may be a user's.
    command = ["git", "--no-optional-locks", "-c", "core.quotePath=false", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()


def find_commit() -> str | None:
    """Return the commit of the checkout. None if it has other changes: a result then says nothing about a commit."""
    try:
        changes = run_git("status", "--porcelain", *CODE)
        return None if changes else run_git("rev-parse", "--short=12", "HEAD")
    except subprocess.CalledProcessError:
        return None


def read_version() -> str:
    """Return the version of the collection."""
    return Path("galaxy.yml").read_text(encoding="utf-8").partition("\nversion:")[2].split()[0]


def name_variant(test: str) -> str:
    """Return the name of a test in the log. On a chosen release, image or version, it has its own."""
    choices = [os.environ.get(f"STEADFAST_{name}") for name in ("RELEASE", "IMAGE", "ANSIBLE", "ELASTICSEARCH")]
    return test + "".join(f" ({choice})" for choice in choices if choice)


def add_result(commit: str, test: str, verdict: str, seconds: float = 0, **details: str) -> None:
    """Add a line, with the present time and this machine."""
    machine = f"{os.cpu_count()} cores, {platform.machine()}"
    now = time.strftime("%FT%TZ", time.gmtime())
    result = Result(
        commit, test, verdict, round(seconds), now, {"collection": read_version(), "machine": machine, **details}
    )
    with LOG.open("a", encoding="utf-8") as log:
        log.write(json.dumps(dataclasses.asdict(result)) + "\n")


def read_results() -> list[Result]:
    """Return all lines, the oldest first. Ends the program at a line that is damaged."""
    results = []
    for number, line in enumerate(LOG.read_text(encoding="utf-8").splitlines(), 1):
        try:
            results.append(Result(**json.loads(line)))
        except (TypeError, ValueError) as error:
            raise SystemExit(f"{LOG}:{number} is not a result ({error}). Restore the line from git.") from None
    # A merge of two branches does not keep the order.
    return sorted(results, key=lambda result: result.time)
