# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of the stages of `make test-all`, each with a checksum of the files that the stage uses.

``records.py STAGE...`` lists which stages have passed on the present code, and exits with 1 unless all have.
Standard library only, as stages.py.
"""

from __future__ import annotations

import hashlib
import json
import os
import platform
import re
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

DIRECTORY = Path("tests/records")
#: They make what the others need, so they always run.
PREPARATIONS = ("setup", "build")
#: Records, documentation and changelog.
_NOT_CODE = re.compile(r"tests/records/|tests/matrix/.*[.]json$|tests/platforms/run[.]yml|docs/|changelogs/|.*[.]md$")
_VERSION = re.compile(rb"^(version:|__version__ =) .*", re.MULTILINE)
#: They read the whole checkout.
_CHECKS_OF_ALL_FILES = ("lint", "unit", "ansible-lint")
#: They decide when a stage runs and how that is shown, or make pages and releases.
_NOT_RUN_BY_TESTS = re.compile(
    r"[.]github/|collection/(stages[.]mk|test-times[.]json|tools/(usual_seconds[.]json|stages[.]py|records[.]py"
    r"|release|changelog|clean|figures|lint|ansible-lint|sanity|site|site_pages[.]py|workflows))$"
)
#: a stage that builds the examples in the lab -> the only directory of tests that it uses
_LAB_TESTS = {
    **{name: f"tests/{name}" for name in ("examples", "verbs", "estates", "machines")},
    "selinux": "tests/machines",
    "matrix": "molecule/lab/steadfast_matrix",
    "matrix-sample": "molecule/lab/steadfast_matrix",
}
_TEST_DIRECTORY = re.compile(r"(tests/\w+|molecule/lab/steadfast_matrix)/")
#: heartbeat and keepalived are not among them: they also run beside other systems.
_SYSTEM_FILE = re.compile(
    r"(?:roles|playbooks|plugins/modules|plugins/module_utils/systems|molecule/lab/drills|tests/verbs|tests/estates)"
    r"/(?:tasks/|test_)?(elasticsearch|redis|tomcat|pacemaker)"
)


def list_stage_names(stages: Sequence[str]) -> list[str]:
    """Return the names in the arguments of stages.py."""
    return [name for stage in stages for name in stage.lstrip("~=").split("+")]


def list_used_files(stage: str) -> list[str]:
    """Return the files of the checkout, except those that the stage is known not to use."""
    output = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], text=True)
    paths = sorted(path for path in set(output.split("\0")) if os.path.isfile(path) and not _NOT_CODE.match(path))
    kind, _colon, scenario = stage.partition("@")[0].partition(":")
    if kind in _CHECKS_OF_ALL_FILES:
        return paths
    paths = [path for path in paths if not _NOT_RUN_BY_TESTS.match(path) or kind in path]
    if scenario:
        own = [Path(path).read_text("utf-8", "replace") for path in paths if path.startswith(f"molecule/{scenario}/")]
        text = "\n".join([scenario, *own])
        return [path for path in paths if _is_named(path, directories=text, systems=text)]
    if kind in _LAB_TESTS:
        # The check-up of an estate looks for all systems.
        system = "" if kind == "estates" else stage.partition("@system=")[2]
        return [path for path in paths if _is_named(path, directories=_LAB_TESTS[kind], systems=system)]
    return [path for path in paths if not path.startswith(("tests/bench/", *_LAB_TESTS.values()))]


def _is_named(path: str, *, directories: str, systems: str) -> bool:
    """Return whether the texts name the directory of tests and the system of a file. No ``systems`` means all."""
    directory = _TEST_DIRECTORY.match(path) or re.match(r"molecule/(?!lab/)(\w+)/", path)
    system = _SYSTEM_FILE.match(path) if systems else None
    # "redis" alone is also a part of other words, such as HAProxy's "redispatch".
    role = system[1].replace("redis", "redis_cluster") if system else ""
    return (not directory or directory[1] in directories) and role in systems


def compute_checksum(stage: str) -> str:
    """Return a checksum of what a stage uses, without the version number."""
    digest = hashlib.sha256()
    for path in list_used_files(stage):
        content = Path(path).read_bytes()
        if path == "galaxy.yml" or path.endswith("__init__.py"):
            content = _VERSION.sub(b"", content)
        digest.update(f"{path} {len(content)}\n".encode() + content)
    return digest.hexdigest()[:16]


def save_record(stage: str, checksum: str, verdict: str, seconds: float) -> None:
    """Replace the record of a stage."""
    machine = f"{os.cpu_count()} cores, {platform.machine()}, Linux {platform.release()}"
    record = {"verdict": verdict, "checksum": checksum, "date": time.strftime("%F"), "seconds": round(seconds)}
    DIRECTORY.mkdir(parents=True, exist_ok=True)
    _get_path(stage).write_text(json.dumps({**record, "machine": machine}) + "\n", encoding="utf-8")


def read_status(stage: str) -> str:
    """Return "passed" or "failed" for the present code, else "outdated" or "never run"."""
    if not _get_path(stage).exists():
        return "never run"
    record = json.loads(_get_path(stage).read_text(encoding="utf-8"))
    return str(record["verdict"]) if record["checksum"] == compute_checksum(stage) else "outdated"


def select_open(stages: Sequence[str], pattern: str) -> list[str]:
    """Return the arguments of stages.py without the stages that have passed, or that do not match the pattern."""
    selected = []
    for stage in stages:
        names = [
            name
            for name in list_stage_names([stage])
            if name in PREPARATIONS or (re.search(pattern, name) and read_status(name) != "passed")
        ]
        selected += [stage[0] * (stage[0] in "~=") + "+".join(names)] if names else []
    return selected


def _get_path(stage: str) -> Path:
    return DIRECTORY / f"{re.sub('[:@=]+', '-', stage).rstrip('-')}.json"


def main(stages: Sequence[str]) -> int:
    """Print the status of each stage."""
    statuses = {name: read_status(name) for name in list_stage_names(stages) if name not in PREPARATIONS}
    for name, status in statuses.items():
        print(f"{status:10} {name}")
    passed = list(statuses.values()).count("passed")
    print(f"{passed} of {len(statuses)} stages have passed on this code.")
    return 0 if 0 < passed == len(statuses) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
