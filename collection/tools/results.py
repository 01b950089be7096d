# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The log of test results: the newest result of each test.

Tests write to a file that git ignores. `make release` copies its results into the file that is committed.
"""

from __future__ import annotations

import dataclasses
import fcntl
import json
import os
import platform
import subprocess
import time
from collections.abc import Iterable, Mapping
from pathlib import Path

RELEASE_LOG = Path("tests/results.jsonl")
LOCAL_LOG = Path("build/log/results.jsonl")
#: What test runs and `make release` write. A change of these files is no change of the code.
OUTPUTS = (
    str(RELEASE_LOG),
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
    #: "passed" or "failed"
    verdict: str
    seconds: int = 0
    #: UTC, ISO 8601
    time: str = ""
    #: the machine, and versions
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
    """Replace the result of a test in the local log, with the present time and this machine."""
    machine = f"{os.cpu_count()} cores, {platform.machine()}"
    now = time.strftime("%FT%TZ", time.gmtime())
    result = Result(
        commit, test, verdict, round(seconds), now, {"collection": read_version(), "machine": machine, **details}
    )
    LOCAL_LOG.parent.mkdir(parents=True, exist_ok=True)
    # Two stages run at a time, and one may be root's. So the lock is on the directory, and the file is replaced.
    directory = os.open(LOCAL_LOG.parent, os.O_RDONLY)
    try:
        fcntl.flock(directory, fcntl.LOCK_EX)
        _write_log(LOCAL_LOG, [*_read_log(LOCAL_LOG), result])
    finally:
        os.close(directory)


def read_results() -> dict[str, Result]:
    """Return the newest result of each test, from both logs. Ends the program at a line that is damaged."""
    return _keep_newest([*_read_log(RELEASE_LOG), *_read_log(LOCAL_LOG)])


def read_release_results() -> list[Result]:
    """Return the results that are committed, the oldest first."""
    return list(_keep_newest(_read_log(RELEASE_LOG)).values())


def record_results() -> None:
    """Copy the local results into the log that is committed."""
    _write_log(RELEASE_LOG, read_results().values())


def _keep_newest(results: Iterable[Result]) -> dict[str, Result]:
    newest = {result.test: result for result in sorted(results, key=lambda result: result.time)}
    return {result.test: result for result in sorted(newest.values(), key=lambda result: result.time)}


def _read_log(path: Path) -> list[Result]:
    results = []
    lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    for number, line in enumerate(lines, 1):
        try:
            results.append(Result(**json.loads(line)))
        except (TypeError, ValueError) as error:
            raise SystemExit(f"{path}:{number} is not a result ({error}). Remove that line.") from None
    return results


def _write_log(path: Path, results: Iterable[Result]) -> None:
    lines = [json.dumps(dataclasses.asdict(result)) + "\n" for _test, result in sorted(_keep_newest(results).items())]
    draft = path.with_suffix(".new")
    draft.write_text("".join(lines), encoding="utf-8")
    draft.replace(path)
