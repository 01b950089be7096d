# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The geometry of the picture of one drill. The template report.html.j2 draws it.

Positions are shares of the width, from 0 to 1.
"""

from __future__ import annotations

from typing import NamedTuple

from .formatting import format_in_seconds
from .scale import Window, compute_ticks
from .types import ProbeResult, Run

#: the size of a strip in its own coordinates
WIDTH = 1000
HEIGHT = 40
#: Pixels of a track on a phone and on a wide screen. Labels are placed so that they fit at these widths.
NARROW_PX = 280
WIDE_PX = 480
_MARKER_PX = 14
_LABEL_PX = 16
_CHARACTER_PX = 8


class Box(NamedTuple):
    """A part of a strip: ok, lost or blind."""

    state: str
    left: float
    width: float


class Label(NamedTuple):
    """A text at a position. ``style`` is a class of the style sheet."""

    at: float
    text: str
    style: str


def list_boxes(probe: ProbeResult, window: Window) -> list[Box]:
    """Return the parts of a strip. Lost ones come last and have a smallest width, so that a single loss shows."""
    spans = [
        (state, window.locate(begin) * WIDTH, window.locate(end) * WIDTH) for begin, end, state in probe["segments"]
    ]
    boxes = [
        Box(state, left, max(right - left, 2 if state == "lost" else 0)) for state, left, right in spans if right > left
    ]
    return sorted(boxes, key=lambda box: box.state == "lost")


def draw_latency(probe: ProbeResult, window: Window) -> str:
    """Return the latency of the answers as an SVG path."""
    bins = probe["latency_bins"]
    step_us = (bins["end_us"] - bins["begin_us"]) / max(1, len(bins["max_us"]))
    answered = [(bins["begin_us"] + index * step_us, us) for index, us in enumerate(bins["max_us"]) if us >= 0]
    ordered = sorted(us for _begin, us in answered) or [1]
    # One slow answer must not flatten all others.
    top = max(1, 2 * ordered[max(0, len(ordered) * 95 // 100 - 1)])
    path = ""
    for begin_us, us in answered:
        left = window.locate(begin_us) * WIDTH
        right = window.locate(begin_us + step_us) * WIDTH
        height = max(1.0, min(1.0, us / top) * HEIGHT * 0.6)
        path += f"M{left:.2f} {HEIGHT}V{HEIGHT - height:.1f}H{right:.2f}V{HEIGHT}Z" if right > left else ""
    return path


def list_outage_labels(probe: ProbeResult, window: Window) -> list[Label]:
    """Return the lengths of the longest outages. A label that would touch an earlier one is left out."""
    labels: list[Label] = []
    taken: list[tuple[float, float]] = []
    for outage in sorted(probe["outages"], key=lambda outage: -outage["us"])[:3]:
        left = window.locate(outage["begin_us"])
        right = window.locate(outage["end_us"])
        text = format_in_seconds(outage["us"]) + ("" if outage["recovered"] else " and on")
        width = (_LABEL_PX + _CHARACTER_PX * len(text)) / NARROW_PX
        if right - left > width:
            label = Label((left + right) / 2, text, "in")
            begin = (left + right - width) / 2
        elif right + width < 1:
            label = Label(right, text, "after")
            begin = right
        else:
            label = Label(left, text, "before")
            begin = left - width
        if right > left and all(begin >= end or begin + width <= other for other, end in taken):
            labels.append(label)
            taken.append((begin, begin + width))
    return labels


def list_ticks(window: Window, zero: str = "fault") -> list[Label]:
    """Return the marks of the time axis. Every second one is hidden on a phone."""
    fault = window.locate(0)
    labels = [Label(fault, zero, "zero")] if window.contains(0) else []
    for index, (at_us, text) in enumerate(compute_ticks(window)):
        at = window.locate(at_us)
        is_odd = index % 2 or abs(at - fault) < 0.2
        is_at_edge = not 0.05 < at < 0.95 or abs(at - fault) < 0.11
        classes = ["odd"] if is_odd else []
        if is_at_edge:
            classes.append("edge")
        if at_us:
            labels.append(Label(at, text, " ".join(classes)))
    return labels


def list_markers(run: Run, window: Window, track_px: int) -> list[Label]:
    """Return the numbers of the events. Those whose markers would touch share one, such as ``3–7``."""
    groups: list[tuple[float, int, int]] = []

    def format_numbers(group: tuple[float, int, int]) -> str:
        return str(group[1]) if group[1] == group[2] else f"{group[1]}–{group[2]}"

    def is_touching(left: tuple[float, int, int], right: tuple[float, int, int]) -> bool:
        characters = len(format_numbers(left) + format_numbers(right))
        return (right[0] - left[0]) * track_px < _MARKER_PX + 2 + _CHARACTER_PX * characters / 2

    for number, event in enumerate(run["events"], 1):
        if window.contains(event["at_us"]):
            groups.append((window.locate(event["at_us"]), number, number))
            # A marker grows when it takes another one in, and may then touch the one before.
            while len(groups) > 1 and is_touching(groups[-2], groups[-1]):
                groups[-2:] = [(groups[-2][0], groups[-2][1], number)]
    return [
        Label(group[0], format_numbers(group), run["events"][group[1] - 1]["source"] if group[1] == group[2] else "")
        for group in groups
    ]
