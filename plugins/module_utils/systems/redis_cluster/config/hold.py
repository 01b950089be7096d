# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master that stops holds a replica back from elections, while that lacks writes.

A hold uses the same switch as a drain. A mark tells them apart: a value of ``replica-priority``, which has no effect in
a cluster. One command sets both, also while the replica loads, and a restart ends both.
"""

from __future__ import annotations

from collections.abc import Mapping

from .directives import NO_FAILOVER
from .parser import Config

PRIORITY = "replica-priority"
MARK = "987654321"
HOLD = ("CONFIG", "SET", NO_FAILOVER, "yes", PRIORITY, MARK)


def has_hold(info: Mapping[str, str]) -> bool:
    """Return whether a replica is held back, by its reply to INFO."""
    return info.get("slave_priority") == MARK


def build_release(config: Config, *, is_drained: bool = False) -> tuple[str, ...]:
    """Return the command that ends a hold, or makes it a drain. ``config`` is the redis.conf of the role."""
    return ("CONFIG", "SET", NO_FAILOVER, "yes" if is_drained else "no", PRIORITY, config.get(PRIORITY, "100"))


def omit_hold(values: Mapping[str, str]) -> dict[str, str]:
    """Return the settings of a server without those of a hold. A run must not reset them, or keep them."""
    if values.get(PRIORITY) != MARK:
        return dict(values)
    names = (NO_FAILOVER, PRIORITY)
    return {name: value for name, value in values.items() if name.replace("slave", "replica") not in names}
