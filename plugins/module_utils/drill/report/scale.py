# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The time axis: which part of a run is worth looking at, and where its ticks belong."""

from __future__ import annotations

from dataclasses import dataclass

from .types import PLAYBOOK, Run

SHORTEST_US = 240_000
EVENT_MARGIN_US = 1_500_000
"""Events up to this long after the fault are drawn, even if there was no outage."""


@dataclass(frozen=True)
class Window:
    """The part of the run that is drawn."""

    begin_us: int
    end_us: int

    @property
    def us(self) -> int:
        """Its length, never zero."""
        return max(1, self.end_us - self.begin_us)

    def locate(self, time_us: float) -> float:
        """Return the position of a time in the window, limited to the range 0 to 1."""
        return min(1.0, max(0.0, (time_us - self.begin_us) / self.us))

    def contains(self, time_us: int) -> bool:
        """Return whether a time is in the window."""
        return self.begin_us <= time_us <= self.end_us


def format_percent(share: float) -> str:
    """Return a share from 0 to 1 as a CSS percentage."""
    return f"{share * 100:.3f}".rstrip("0").rstrip(".") + "%"


def get_full_window(run: Run) -> Window:
    """Return the window that covers the whole run."""
    return Window(run["span"]["begin_us"], run["span"]["end_us"])


def compute_focus_window(run: Run) -> Window:
    """Return the part of a run that has the fault, its outages and its events, with a margin on both sides."""
    if run["fault"]["kind"] == PLAYBOOK:
        return get_full_window(run)
    begin_us = end_us = 0
    for probe in run["probes"]:
        for outage in probe["outages"]:
            begin_us = min(begin_us, outage["begin_us"])
            end_us = max(end_us, outage["end_us"])
    for event in run["events"]:
        if 0 <= event["at_us"] <= max(EVENT_MARGIN_US, end_us):
            end_us = max(end_us, event["at_us"])
    length_us = max(end_us - begin_us, SHORTEST_US)
    full_window = get_full_window(run)
    window = Window(
        max(begin_us - length_us * 3 // 10, full_window.begin_us),
        min(max(end_us + length_us * 4 // 10, begin_us + length_us), full_window.end_us),
    )
    # A fault time outside the recording (a wrong clock) must not give an empty picture.
    return window if window.end_us > window.begin_us else full_window


def compute_ticks(window: Window, count: int = 7) -> list[tuple[int, str]]:
    """Return about ``count`` round times for the axis, with their labels. The fault is at zero."""
    raw = window.us / count
    magnitude = 1
    while magnitude * 10 <= raw:
        magnitude *= 10
    step = max(1000, next(magnitude * factor for factor in (1, 2, 5, 10) if magnitude * factor >= raw))
    first = -(-window.begin_us // step) * step
    return [(at, _format_tick(at, step)) for at in range(first, window.end_us + 1, step)]


def _format_tick(at_us: int, step_us: int) -> str:
    if at_us == 0:
        return "0"
    sign = "+" if at_us > 0 else "−"
    if step_us >= 1_000_000:
        return f"{sign}{abs(at_us) // 1_000_000} s"
    return f"{sign}{abs(at_us) // 1000:,} ms".replace(",", "\u202f")
