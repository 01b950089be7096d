# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays one cell on a cluster that is up: the drill, and verify during a lasting outage and after the heal."""

from __future__ import annotations

import json
import os
import platform
import re
import shutil
import signal
import time
from contextlib import nullcontext
from pathlib import Path

from module_utils.drill.engine.client import HEALED_BY_TIMER
from module_utils.drill.report.types import Run
from steadfast_examples import HERE, Example

from .cells import SERVING, Cell
from .hiccups import play_hiccup
from .limits import find_limit
from .load import choose_client, run_client
from .records import Record, Step, Verification
from .watch import watch_holders

#: a kind of fault -> the step that ends it. The others end by themselves.
_ENDS = {
    **dict.fromkeys(("freeze", "unplug", "cut", "disk_full"), "heal"),
    "service_stop": "service_start",
    "power_off": "power_on",
}
#: seconds in which verify has to become green, after a fault that the drill has not healed itself
_RECOVERY_S = 60
_MACHINE = f"{os.cpu_count()} cores, {platform.machine()}, Linux {platform.release().split('-')[0]}"


def play_cell(example: Example, cell: Cell) -> Record:
    """Return what was seen. The report of the drill stays in ``build/matrix-reports``."""
    if cell.is_hiccup:
        return _record_hiccup(example, cell)
    reports = example.directory.parents[1] / "matrix-reports" / cell.system.name / cell.name.replace("/", "-")
    shutil.rmtree(reports, ignore_errors=True)
    reports.mkdir(parents=True)
    with watch_holders(example, cell.system.single_unit) as twice_ms:
        with run_client(example, *choose_client(example)) if cell.is_loaded else nullcontext() as load:
            code, output = example.run_playbook(*_list_arguments(example, cell, reports))
        (reports / "output.txt").write_text(output, encoding="utf-8")
        runs = _read_runs(reports)
        steps = list(map(summarize_run, runs))
        target = runs[0]["fault"]["target"] if runs else ""
        has_lasted = bool(steps) and not steps[0]["has_recovered"]
        limit = None if cell.remedy else find_limit(cell)
        if target and limit and limit.repair:
            example.lab.execute(target, *limit.repair)
        verify_after = _wait_until_green(example, cell, _RECOVERY_S if code else 0)
    verify_during = None
    if has_lasted and verify_after["is_green"]:
        target, verify_during = _verify_during_fault(example, cell, reports / "again", steps[0])
        verify_after = _wait_until_green(example, cell, _RECOVERY_S)
    error = find_error(output) if code else ""
    record: Record = {
        "date": time.strftime("%Y-%m-%d"),
        "machine": _MACHINE,
        "target": target,
        "steps": steps,
        "error": "" if re.match(r"\d+ of \d+ drills", error) else error,
        "twice_ms": twice_ms,
        "verify_during": verify_during,
        "verify_after": verify_after,
    }
    return {**record, "load": load} if load else record


def _record_hiccup(example: Example, cell: Cell) -> Record:
    target, moves = play_hiccup(example, cell)
    return {
        "date": time.strftime("%Y-%m-%d"),
        "machine": _MACHINE,
        "target": target,
        "moves": moves,
        "steps": [],
        "error": "",
        "twice_ms": {},
        "verify_during": None,
        "verify_after": run_verify(example, cell),
    }


def summarize_run(run: Run) -> Step:
    """Return what the matrix keeps of one run in the report of a drill."""
    outages = [row for row in run["verdicts"] if row["measure"] == "outage_us"]
    longest = max(outages, key=lambda row: row["value"] or 0)
    has_ended = all(outage["recovered"] for probe in run["probes"] for outage in probe["outages"])
    # That is no recovery by the cluster.
    is_ended_by_timer = HEALED_BY_TIMER in run["notes"] and longest["result"] != "pass"
    return {
        "verdict": run["verdict"],
        "outage_ms": round((longest["value"] or 0) / 1000),
        "budget_ms": None if longest["budget"] is None else round(longest["budget"] / 1000),
        "has_recovered": has_ended and not is_ended_by_timer,
        "reasons": [
            f"{row['probe']}: {row['reason']}" for row in run["verdicts"] if row["result"] in ("fail", "inconclusive")
        ],
        "lost_writes": sum(probe["measures"].get("lost_writes", 0) for probe in run["probes"]),
    }


def find_error(output: str) -> str:
    """Return the last error in the output of a playbook, on one line."""
    results = re.findall(r"(?m)^fatal: .*?=> (\{.*\})$", output)
    return " ".join((str(json.loads(results[-1]).get("msg")) if results else output[-500:]).split())


def _verify_during_fault(example: Example, cell: Cell, reports: Path, first: Step) -> tuple[str, Verification | None]:
    """Hold the drill again, and pause it while its fault is in force. Returns the broken host, and what verify said."""
    verification = None
    # This run measures nothing. It only keeps the fault in force for as long as verify takes.
    with example.start_playbook(*_list_arguments(example, cell, reports), "-e", "drill_max_downtime=300") as drill:
        for line in drill.stdout or ():
            if "Wait until the nodes have settled" in line and verification is None:
                os.killpg(drill.pid, signal.SIGSTOP)
                try:
                    time.sleep((first["budget_ms"] or 0) / 1000)
                    verification = run_verify(example, cell)
                finally:
                    os.killpg(drill.pid, signal.SIGCONT)
    runs = _read_runs(reports)
    return runs[0]["fault"]["target"] if runs else "", verification


def _list_arguments(example: Example, cell: Cell, reports: Path) -> list[str]:
    """Name the fault, how the lab switches power, and the consent. All else is as in any user's drill."""
    fault = cell.fault
    step = {
        "title": fault.title,
        "fault": fault.kind,
        "target": "holder" if cell.node == SERVING else "other",
        "options": _build_options(example, cell),
        "from": ["others"] if fault.kind == "cut" and "peers" not in fault.options else [],
    }
    end = [{"title": "Its end", "fault": _ENDS[fault.kind], "target": "last"}] if fault.kind in _ENDS else []
    variables = {
        "ha_system": fault.drilled_system or cell.system.name,
        "drill_confirm": True,
        "ha_accept": ["drill-destroys-data"],
        "drill_series": [step, *end],
        "drill_report_dir": str(reports),
        "drill_power_off_command": _format_lab_command(example, "power off $NODE"),
        "drill_power_on_command": _format_lab_command(example, "power on $NODE"),
    }
    return ["steadfast.ha.drill", "-e", json.dumps(variables)]


def _build_options(example: Example, cell: Cell) -> dict[str, object]:
    options = dict(cell.fault.options)
    if cable := cell.fault.cable:
        options["off_command"] = ["/bin/sh", "-c", _format_lab_command(example, f"unplug $NODE {cable}")]
        options["on_command"] = ["/bin/sh", "-c", _format_lab_command(example, f"replug $NODE {cable}")]
    return options


def _format_lab_command(example: Example, words: str) -> str:
    return f"{HERE / 'lab'} {words} --lab {example.lab_name}"


def _read_runs(reports: Path) -> list[Run]:
    path = reports / "report.json"
    return list(json.loads(path.read_text(encoding="utf-8"))["runs"]) if path.exists() else []


def run_verify(example: Example, cell: Cell) -> Verification:
    """Run the playbook as the operator would."""
    for system in filter(None, [cell.system.name, cell.fault.drilled_system]):
        code, output = example.run_playbook(f"steadfast.ha.{system}_verify")
        if code:
            return {"is_green": False, "message": find_error(output)}
    return {"is_green": True, "message": ""}


def _wait_until_green(example: Example, cell: Cell, seconds: float) -> Verification:
    deadline = time.monotonic() + seconds
    while not (verification := run_verify(example, cell))["is_green"] and time.monotonic() < deadline:
        time.sleep(5)
    return verification
