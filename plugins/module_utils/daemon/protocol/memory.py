# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a daemon saves for its next start, because no peer may be there to tell it again."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Memory:
    """``macs``: peer -> the hardware addresses of its machine. ``sources``: peer -> the addresses that it sends from.
    ``unstopped``: peers whose daemon is silent while their machine may still run a service. ``stopped``: silent peers
    that are known to run none. ``doubted``: those of them that had time to start one while this daemon was down.
    ``pause_count``: how often monitoring was paused and resumed."""

    macs: Mapping[str, frozenset[str]] = field(default_factory=dict)
    sources: Mapping[str, frozenset[str]] = field(default_factory=dict)
    unstopped: frozenset[str] = frozenset()
    stopped: frozenset[str] = frozenset()
    doubted: frozenset[str] = frozenset()
    pause_count: int = 0
