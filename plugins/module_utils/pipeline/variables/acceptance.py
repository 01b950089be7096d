# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks ``ha_accept``, and the variables that it has replaced."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ...catalogue.acceptance import VARIABLE
from ..errors import ValidationError, suggest

#: Each of these accepted many risks at once.
_REMOVED_SWITCHES = (
    "checkup_accepted",
    "drill_allow_data_loss",
    "elasticsearch_allow_data_move",
    "elasticsearch_allow_unsafe_change",
    "heartbeat_allow_unsafe_change",
    "keepalived_allow_unsafe_change",
    "node_allow_unsafe_change",
    "redis_cluster_allow_data_move",
    "redis_cluster_allow_unsafe_change",
    "tomcat_allow_data_loss",
    "tomcat_allow_unsafe_change",
)
_OFF = ("", "0", "false", "no", "n", "f", "off", "none", "[]")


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


def list_removed_switches(roles: Collection[str]) -> list[str]:
    """Return the variables of these roles that ``ha_accept`` has replaced."""
    return [name for name in _REMOVED_SWITCHES if name.startswith(tuple(f"{role}_" for role in roles))]


def check_removed_switch(name: str, value: object) -> list[str]:
    """Return an error if a variable of ``list_removed_switches`` is on."""
    if str(value).strip().lower() in _OFF:
        return []
    return [
        f"{name} no longer exists. Remove it, and run again. Then each risk is shown with its name, and you accept it "
        f"by that name in {VARIABLE}"
    ]
