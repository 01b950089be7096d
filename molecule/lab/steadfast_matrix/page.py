# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes docs/drills/matrix.md, and the table of outages in the README, from the records."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import jinja2
from steadfast_examples import EXAMPLES, ROOT

from .cells import HICCUPS, IDLE, RUNS, SERVING, SYSTEMS, Cell, System, list_loaded_cells
from .judge import compute_outage_ms, list_failures, list_harm
from .limits import LIMITS, find_limit, list_all_cells
from .records import RECORDS, Record, Step, load_records

PAGE = ROOT / "docs/drills/matrix.md"
README = ROOT / "README.md"
_SUMMARY_HEAD = "| outage of the serving node | planned stop | power loss |\n| --- | --- | --- |\n"


def format_result(cell: Cell, record: Record | None) -> str:
    """Return the text of a cell: the outage and its budget, and whatever else has happened."""
    if record is None:
        return "not run"
    parts = [_format_outage(step) for step in record["steps"][:1]]
    parts += [f"at its end {_format_outage(step)}" for step in record["steps"][1:] if step["outage_ms"]]
    if cell.is_hiccup and not record["moves"]:
        parts.append("nothing moves")
    if lost_writes := sum(step["lost_writes"] for step in record["steps"]):
        parts.append(f"{lost_writes} writes lost")
    if any(harm.startswith("two nodes") for harm in list_harm(record)):
        parts.append("two holders")
    if record["verify_during"]:
        parts.append(f"verify is {'green' if record['verify_during']['is_green'] else 'red'}")
    return "; ".join(["**FAILED**", *parts] if list_failures(cell, record) else parts)


def format_range(cell: Cell, records: Mapping[str, Record], *, has_budget: bool = True) -> str:
    """Return the text of a cell that is played several times: its shortest and longest outage, and the budget."""
    runs = [(run, records[run.name]) for run in cell.list_runs() if run.name in records]
    if len(runs) < RUNS:
        return "not run"
    if any(list_failures(run, record) for run, record in runs):
        return "**FAILED**"
    seconds = sorted(compute_outage_ms(run, record) / 1000 for run, record in runs)
    budget_ms = max(record["steps"][0]["budget_ms"] or 0 for _run, record in runs)
    ends = " to ".join(dict.fromkeys(f"{value:.1f}" for value in (seconds[0], seconds[-1])))
    text = f"{ends} s ({budget_ms / 1000:.1f})" if has_budget else f"{ends} s"
    at_end_ms = max((step["outage_ms"] for _run, record in runs for step in record["steps"][1:]), default=0)
    return f"{text}; at its end up to {at_end_ms / 1000:.1f} s" if at_end_ms and not cell.is_loaded else text


def _describe_load(cell: Cell, records: Mapping[str, Record]) -> tuple[object, ...]:
    """Return a row of the table under load. The counts are those of all runs together."""
    loads = [records[run.name]["load"] for run in cell.list_runs() if run.name in records]
    counts = [
        sum(load["answers"] for load in loads),
        sum(load["failures"] for load in loads),
        sum(load["lost"] for load in loads),
    ]
    return cell.system.title, cell.fault.title, format_range(cell, records), *(f"{count:,}" for count in counts)


def render_page() -> str:
    """Return the text of the page."""
    records = {name: load_records(RECORDS, name) for name in SYSTEMS}
    everything = [record for of_system in records.values() for record in of_system.values()]
    environment = jinja2.Environment(trim_blocks=True, keep_trailing_newline=True, undefined=jinja2.StrictUndefined)
    return environment.from_string(Path(__file__).with_name("page.md.j2").read_text(encoding="utf-8")).render(
        machines=sorted({record["machine"] for record in everything}),
        loaded=[
            _describe_load(cell, records[name])
            for name, system in SYSTEMS.items()
            for cell in list_loaded_cells(system)
        ],
        tables=[_describe_table(system, records[name]) for name, system in SYSTEMS.items()],
    )


def render_readme() -> str:
    """Return the README with the present figures."""
    rows = ""
    for system in SYSTEMS.values():
        records = load_records(RECORDS, system.name)
        outages = [format_range(cell, records, has_budget=False) for cell in list_loaded_cells(system)]
        rows += f"| {' | '.join([system.title, *outages])} |\n"
    text = re.sub(re.escape(_SUMMARY_HEAD) + r"(\|.*\n)*", _SUMMARY_HEAD + rows, README.read_text(encoding="utf-8"))
    crash_ms = load_records(RECORDS, "redis_cluster")[f"daemon-kill/{SERVING}"]["steps"][0]["outage_ms"]
    return re.sub(r"(?<=A Redis master that is killed costs )[\d.]+", f"{crash_ms / 1000:.1f}", text)


def write_page() -> None:
    """Write the page."""
    PAGE.write_text(render_page(), encoding="utf-8")
    README.write_text(render_readme(), encoding="utf-8")


def _format_outage(step: Step) -> str:
    if not step["has_recovered"]:
        return "the outage lasts"
    budget = "" if step["budget_ms"] is None else f" ({step['budget_ms'] / 1000:.1f})"
    return f"{step['outage_ms'] / 1000:.1f} s{budget}" if step["outage_ms"] else "0"


def _describe_table(system: System, records: Mapping[str, Record]) -> dict[str, object]:
    cells = {cell.name: cell for cell in list_all_cells(system)}
    limits = [limit for limit in LIMITS if limit.system == system.name]

    def format_cell(name: str, absent: str = "does not run there") -> str:
        if name not in cells:
            return absent
        if len(cells[name].list_runs()) > 1:
            return format_range(cells[name], records)
        text = format_result(cells[name], records.get(name))
        limit = find_limit(cells[name])
        if limit is None:
            return text
        remedied = replace(cells[name], remedy=limit.remedy)
        return f"{text}. **Remedy {limits.index(limit) + 1}:** {format_result(remedied, records.get(remedied.name))}"

    return {
        "title": system.title,
        "page": EXAMPLES[system.name][0].removeprefix("docs/"),
        "rows": [
            (fault.title, fault.name, *(format_cell(f"{fault.name}/{node}") for node in (SERVING, IDLE)))
            for fault in system.faults
        ],
        "hiccups": [
            (fault.title, fault.name, *(format_cell(f"{fault.name}/{node}", "-") for node in (SERVING, IDLE)))
            for fault in HICCUPS.get(system.name, ())
        ],
        "limits": limits,
        "failures": [
            (name, failure)
            for name, cell in cells.items()
            if name in records
            for failure in list_failures(cell, records[name])
        ],
    }


if __name__ == "__main__":
    write_page()
