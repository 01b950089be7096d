# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks ``ha_accept``."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ...catalogue.acceptance import VARIABLE
from ..errors import ValidationError, suggest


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
    """Return an error for each name that is that of no rule and no gate."""
    rules = [name.partition(":")[0] for name in names]
    return [f"{VARIABLE}: there is no rule {suggest(rule, sorted(known))}" for rule in rules if rule not in known]
