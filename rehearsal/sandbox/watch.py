# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``watch.py PREFIX NODES`` asks one cluster while a playbook changes it. It runs in the sandbox, without Ansible.

It reads ``PREFIX.json`` of ``plan_client.yml``, and makes ``PREFIX.ready`` when the client is served. It ends when
``PREFIX.done`` has the time at which the playbook began. Its result is ``PREFIX/report.json``.
"""

from __future__ import annotations

import json
import sys
import time
from pathlib import Path

sys.path.insert(0, "/run/rehearsal/collections")

from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.actions import collect_samples, start_probes
from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.base_directory import get_default_base
from ansible_collections.steadfast.ha.plugins.module_utils.drill.probe.run_directory import RunDirectory, RunError
from ansible_collections.steadfast.ha.plugins.module_utils.drill.report.arguments import read_run
from ansible_collections.steadfast.ha.plugins.module_utils.drill.report.build import add_run, create_report
from ansible_collections.steadfast.ha.plugins.module_utils.drill.report.types import PLAYBOOK

_LONGEST_SECONDS = 7200
#: for so long the client has to be served before the playbook
_START_MS = 500
#: for so long it waits until it is served, before and after the playbook
_WAIT_SECONDS = 30
_POLL_SECONDS = 0.1


def watch(prefix: str, nodes: str) -> None:
    """Raises RunError, OSError and ValueError."""
    client = json.loads(Path(f"{prefix}.json").read_text(encoding="utf-8"))
    arguments = {**client, "max_seconds": _LONGEST_SECONDS, "timeout": _WAIT_SECONDS, "watch_seconds": 0}
    directory = RunDirectory(get_default_base(), "change")
    if problems := start_probes(directory, {**arguments, "steady_ms": _START_MS})["problems"]:
        raise RunError("; ".join(f"{name}: {cause}" for name, cause in problems.items()))
    Path(f"{prefix}.ready").touch()
    done = Path(f"{prefix}.done")
    while not (done.exists() and done.stat().st_size):
        time.sleep(_POLL_SECONDS)
    began_ns = int(done.read_text(encoding="ascii"))
    run = read_run(
        {
            "report_dir": prefix,
            "run_id": "change",
            "run_title": "The change",
            "samples": collect_samples(directory, arguments)["samples"],
            "fault": {"kind": PLAYBOOK, "target": nodes, "at_ns": began_ns, "uncertainty_ns": 0, "text": ""},
            "budgets": client["budgets"],
        }
    )
    report = add_run(create_report("", began_ns), run, time.time_ns())
    Path(prefix, "report.json").write_text(json.dumps(report), encoding="utf-8")


if __name__ == "__main__":
    try:
        watch(*sys.argv[1:])
    except (RunError, OSError, ValueError) as error:
        sys.exit(str(error))
