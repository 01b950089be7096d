# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""State that the daemon saves for its next start, when no peer may be available to provide it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True)
class PersistentState:
    """State that survives a restart of the daemon.

    * ``macs``: peer -> the hardware addresses of its machine.
    * ``sources``: peer -> the addresses that it sends from.
    * ``unstopped``: silent peers whose machine may still run a service.
    * ``stopped``: silent peers that are known to run no service.
    * ``doubted``: stopped peers that had time to start a service while this daemon was down.
    * ``pause_count``: how often monitoring was paused and resumed.
    * ``is_drained``: this node takes no group.
    """

    macs: Mapping[str, frozenset[str]] = field(default_factory=dict)
    sources: Mapping[str, frozenset[str]] = field(default_factory=dict)
    unstopped: frozenset[str] = frozenset()
    stopped: frozenset[str] = frozenset()
    doubted: frozenset[str] = frozenset()
    pause_count: int = 0
    is_drained: bool = False
