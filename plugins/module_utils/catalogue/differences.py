# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the values of members, for rules of any system."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .finding import Value


def find_differences(values: Iterable[tuple[str, Value]]) -> Iterator[tuple[str, list[Value]]]:
    """Yield each subject that has several values, with the value of each member. The pairs begin with the subject."""
    by_subject: dict[str, list[Value]] = {}
    for subject, value in values:
        by_subject.setdefault(subject, []).append(value)
    for subject, entries in by_subject.items():
        if len({entry["value"] for entry in entries}) > 1:
            yield subject, entries


def number_digests(values: Iterable[Value]) -> list[Value]:
    """Return the values with ``variant 1``, ``variant 2`` and so on in place of digests."""
    names = {"": ""}
    return [{**entry, "value": names.setdefault(entry["value"], f"variant {len(names)}")} for entry in values]


def list_equal(pairs: Iterable[tuple[str, str]]) -> list[tuple[list[str], str]]:
    """Return the names that share a value which is not empty, with that value. The pairs begin with the name."""
    names: dict[str, list[str]] = {}
    for name, value in dict.fromkeys(pairs):
        names.setdefault(value, []).append(name)
    return [(group, value) for value, group in names.items() if value and len(group) > 1]
