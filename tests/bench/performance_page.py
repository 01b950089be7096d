# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the measured figures into docs/performance.md and its plot."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

import jinja2
from contenders import CLASSIC, KEEPALIVED, OURS

#: ``experiment.figure`` -> contender -> one value for each round
Samples = Mapping[str, Mapping[str, Sequence[float]]]


@dataclass(frozen=True)
class Row:
    """A figure, by its key in ``Samples``."""

    key: str
    title: str


ROWS = (
    Row("defaults.outage", "Power loss with the roles' default timers: outage, s"),
    Row("disturbed.false", "The same timers, eight busy loops, pauses of 1 s: false takeover (1: yes)"),
    Row("stop.lost", "Planned stop: lost probes, at one in a millisecond"),
    Row("one.over", "Power loss, 1 address: ms over the detection time"),
    Row("thousand.over", "Power loss, 1,000 addresses: ms over the detection time"),
    Row("pair.holder_cpu", "Processor time of the holder, % of a core"),
    Row("pair.memory", "Memory of all processes (PSS), MiB"),
    Row("eight.datagrams", "8 nodes: datagrams a second"),
    Row("eight.mean_cpu", "8 nodes: processor time of each, % of a core"),
    Row("start.later", "Start until the first heartbeat: processor time, ms"),
    Row("start.first", "The same at the first start of a new version, ms"),
)


def format_number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def format_ratio(values: Mapping[str, Sequence[float]]) -> str:
    rival = median(values[KEEPALIVED])
    return format_number(median(values[OURS]) / rival) if rival else ""


def write_page(samples: Samples, facts: Mapping[str, str], docs: Path) -> None:
    loader = jinja2.FileSystemLoader(Path(__file__).parent)
    environment = jinja2.Environment(
        loader=loader, trim_blocks=True, keep_trailing_newline=True, undefined=jinja2.StrictUndefined
    )
    environment.filters.update(number=format_number, median=median, ratio=format_ratio)
    values = {"rows": ROWS, "samples": samples, "facts": facts, "names": (OURS, KEEPALIVED, CLASSIC)}
    for path in (docs / "performance.md", docs / "images" / "performance.svg"):
        path.write_text(environment.get_template(f"{path.name}.j2").render(values), encoding="utf-8")
