# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Prometheus text format, version 0.0.4: families of samples, each with its HELP and TYPE."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"

COUNTER, GAUGE, HISTOGRAM = "counter", "gauge", "histogram"
Labels = Mapping[str, Any]


class Exposition:
    """Collects metric families in order. :meth:`render` returns the page."""

    def __init__(self) -> None:
        self._lines: list[str] = []

    def add_family(self, name: str, kind: str, text: str, samples: Iterable[tuple[Labels, float]]) -> None:
        """Add a metric family with samples (labels, value). HELP and TYPE are written even without samples."""
        self._add_header(name, kind, text)
        self._lines += [f"{name}{_format_labels(labels)} {_format_number(value)}" for labels, value in samples]

    def add_histograms(self, name: str, text: str, samples: Iterable[tuple[Labels, Mapping[str, Any]]]) -> None:
        """Add histograms as ``{"le": {bound as text: cumulative count, "inf": all}, "sum": …}``, in base units."""
        self._add_header(name, HISTOGRAM, text)
        for labels, histogram in samples:
            for bound, count in histogram["le"].items():
                le = {**labels, "le": "+Inf" if bound == "inf" else bound}
                self._lines.append(f"{name}_bucket{_format_labels(le)} {_format_number(count)}")
            self._lines.append(f"{name}_sum{_format_labels(labels)} {_format_number(histogram['sum'])}")
            self._lines.append(f"{name}_count{_format_labels(labels)} {_format_number(histogram['le']['inf'])}")

    def render(self) -> str:
        """Return the whole page."""
        return "\n".join(self._lines) + "\n"

    def _add_header(self, name: str, kind: str, text: str) -> None:
        self._lines += [f"# HELP {name} {_escape(text)}", f"# TYPE {name} {kind}"]


def _format_labels(labels: Labels) -> str:
    if not labels:
        return ""
    return "{" + ",".join(f'{name}="{_quote(str(value))}"' for name, value in labels.items()) + "}"


def _escape(text: str) -> str:
    return text.replace("\\", "\\\\").replace("\n", "\\n")


def _quote(text: str) -> str:
    return _escape(text).replace('"', '\\"')


def _format_number(value: float) -> str:
    """Format a number in its shortest form; integers have no fraction."""
    if float(value).is_integer():
        return str(int(value))
    return repr(float(f"{value:.15g}"))
