# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the verbs on the first example of a system, while a client watches."""

from __future__ import annotations

import json
import os
import re
import shutil
import signal
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TypeVar

from steadfast_examples import ARTEFACT, HERE, Example

_ExampleT = TypeVar("_ExampleT", bound=Example)


@contextmanager
def open_example(example: _ExampleT) -> Iterator[_ExampleT]:
    """Build the cluster, and remove it afterwards. With ``STEADFAST_KEEP=1`` it stays, and the next run uses it."""
    keeps = bool(os.environ.get("STEADFAST_KEEP"))
    marker = example.directory / "is-built"
    try:
        if keeps and marker.exists():
            shutil.rmtree(example.collection)
            shutil.copytree(ARTEFACT, example.collection)
        else:
            example.build()
            marker.touch()
        yield example
    finally:
        if not keeps:
            marker.unlink(missing_ok=True)
            example.remove()


def run_verb(example: Example, verb: str, *options: str, fails: bool = False, **variables: object) -> str:
    """Run ``SYSTEM_VERB``, or the main playbook if ``verb`` is empty, or ``maintain``. Return the output.

    Raises AssertionError unless the run fails or passes as expected.
    """
    playbook = verb if verb == "maintain" else f"{example.system}_{verb}".rstrip("_")
    code, output = example.run_playbook(f"steadfast.ha.{playbook}", *options, "-e", json.dumps(variables))
    if bool(code) != fails:
        raise AssertionError(f"{playbook} ended with {code}:\n{output[-5000:]}")
    return output


def has_changed(output: str) -> bool:
    """Return whether the recap of a run reports a change."""
    return bool(re.search(r"changed=[1-9]", output.rpartition("PLAY RECAP")[2]))


@contextmanager
def watch_clients(
    example: Example, title: str, probes: Sequence[Mapping[str, object]], budgets: Mapping[str, object]
) -> Iterator[None]:
    """Let the lab's client ask during the block. Raises RuntimeError if a budget is exceeded.

    ``probes`` and ``budgets`` are written as ``drill_probes`` and ``drill_budgets``, and can use the lab's variables.
    """
    variables = {
        "watch_id": f"verb-{time.time_ns()}",
        "watch_title": title,
        "watch_text": title,
        "watch_budgets": budgets,
        "drill_title": f"Verbs of {example.system}",
        "drill_probes": probes,
        "drill_nodes": example.nodes,
        "drill_baseline_ms": 1000,
        "drill_steady_ms": 1500,
        "scenario_proof": str(example.directory / "reports"),
        "ansible_pipelining": True,
    }
    example.check_playbook(str(HERE / "watch_begin.yml"), "-e", json.dumps(variables), by_lab=True)
    end = (str(HERE / "watch_end.yml"), "-e", json.dumps({**variables, "watch_at_ns": time.time_ns()}))
    try:
        yield
    except BaseException:
        example.run_playbook(*end, by_lab=True)
        raise
    example.check_playbook(*end, by_lab=True)


def interrupt_verb(example: Example, verb: str, task: str, count: int = 1, options: Sequence[str] = ()) -> None:
    """Kill a run of ``SYSTEM_VERB`` when ``task`` begins for the ``count``-th time. Raises AssertionError if never."""
    with example.start_playbook(f"steadfast.ha.{example.system}_{verb}", *options) as process:
        lines = []
        for line in process.stdout or ():
            lines.append(line)
            count -= line.startswith("TASK") and task in line
            if not count:
                os.killpg(process.pid, signal.SIGKILL)
                return
    raise AssertionError(f"{verb} ended before {task!r}:\n{''.join(lines[-60:])}")
