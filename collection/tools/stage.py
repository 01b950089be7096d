# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``stage.py NAME`` runs ``make NAME`` with its output in ``build/log``, shows its progress, and logs its result."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import redirect_stdout
from pathlib import Path

from progress import OutputParser, format_duration, shorten
from results import add_result, find_commit, name_variant

#: With one of these, a stage would do less than its name says.
_NARROWING = ("MAKEFLAGS", "MFLAGS", "MAKELEVEL", "TESTS", "PYTEST_ADDOPTS", "WITHOUT", "PLAY", "STEADFAST_KEEP")
_PROGRESS_SECONDS = 30
#: How much of a failed stage's output is printed. In CI the file is gone afterwards.
_TAIL_LINES = 400 if os.environ.get("CI") else 40


def follow_stage(stage: str, log: Path, variables: dict[str, str]) -> int | None:
    """Run a stage, and print what it does. Return its exit code, or None if it was interrupted."""
    environment = {name: value for name, value in os.environ.items() if name not in _NARROWING}
    environment.update(variables)
    started = time.monotonic()
    signals = []
    output = OutputParser()
    with log.open("wb") as writer, log.open("rb") as reader:
        make = subprocess.Popen(
            ["make", stage], env=environment, stdin=subprocess.DEVNULL, stdout=writer, stderr=writer
        )

        def hand_on(number: int, _frame: object) -> None:
            signals.append(number)
            make.send_signal(number)

        # The stage removes its lab before it ends, so wait for it.
        signal.signal(signal.SIGINT, hand_on)
        signal.signal(signal.SIGTERM, hand_on)
        while make.returncode is None:
            try:
                make.wait(_PROGRESS_SECONDS)
            except subprocess.TimeoutExpired:
                output.feed(reader.read())
                print(f"{format_duration(time.monotonic() - started):>7}  {stage}: {shorten(output.activity, 120)}")
        output.feed(reader.read())
    if signals:
        return None
    if make.returncode:
        tail = log.read_text(encoding="utf-8", errors="replace").splitlines()[-_TAIL_LINES:]
        print(
            f"=== {stage} has failed. The end of {log}:", *tail, f"=== {stage}:", *output.describe_failure(), sep="\n"
        )
    return make.returncode


def main(stage: str) -> int:
    """Return 0 if the stage has passed."""
    log = Path("build/log", f"stage-{stage}.log")
    log.parent.mkdir(parents=True, exist_ok=True)
    disk = shutil.disk_usage(".")
    if "elasticsearch" in stage and disk.free < 0.18 * disk.total:
        print("This disk is nearly full. With less than 15 % free, Elasticsearch places no replicas.")
    print(f"   0:00  {stage}: see {log}")
    commit = find_commit()
    started = time.monotonic()
    with tempfile.TemporaryDirectory() as directory:
        # A scenario writes the versions that it has found there.
        versions = Path(directory, "versions.json")
        code = follow_stage(stage, log, {"STEADFAST_STAGE": stage, "STEADFAST_VERSIONS": str(versions)})
        details = json.loads(versions.read_text(encoding="utf-8")) if versions.exists() else {}
    if code is None:
        return 130
    seconds = time.monotonic() - started
    verdict = "failed" if code else "passed"
    print(f"{format_duration(seconds):>7}  {stage} {verdict}")
    with open(os.environ["STEADFAST_SUMMARY"], "a", encoding="utf-8") as summary:
        summary.write(f"{verdict} {format_duration(seconds):>7}  {stage}\n")
    # A pass says nothing about the commit if the checkout has changed meanwhile.
    if commit and (code or find_commit() == commit):
        add_result(commit, name_variant(stage), verdict, seconds, **details)
    return code


if __name__ == "__main__":
    # Whole lines, since two stages print at the same time.
    with open(sys.stdout.fileno(), "w", buffering=1, encoding="utf-8", closefd=False) as lines, redirect_stdout(lines):
        sys.exit(main(sys.argv[1]))
