# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks ``ha_accept``."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ...catalogue.acceptance import VARIABLE
from ..errors import ValidationError, find_nearest, suggest


def parse_names(value: object) -> list[str]:
    """Return the names in ``ha_accept``: a list, or a text with commas. Raises ValidationError."""
    if isinstance(value, str):
        value = value.split(",")
    if value is None:
        return []
    if not isinstance(value, list) or not all(isinstance(entry, str) for entry in value):
        wrong = next(entry for entry in value if not isinstance(entry, str)) if isinstance(value, list) else value
        raise ValidationError(
            f"{VARIABLE}: {wrong!r} is no name. "
            "Write a list of names, such as [single-link, 'bus-open:tcp/17000'], without spaces in a name"
        )
    return [entry.strip() for entry in value if entry.strip()]


def check_names(names: Iterable[str], known: Collection[str]) -> list[str]:
    """Return an error for each name that is that of no rule, no gate and no variable."""
    rules = [name.partition(":")[0] for name in names if not _is_variable(name, known)]
    return [f"{VARIABLE}: there is no rule {suggest(rule, sorted(known))}" for rule in rules if rule not in known]


def _is_variable(name: str, rules: Collection[str]) -> bool:
    """Return whether a name may be that of a variable, and is no rule that was written with underscores."""
    return name.isidentifier() and not find_nearest(name.replace("_", "-"), rules, cutoff=0.9 if "_" in name else 0.6)
