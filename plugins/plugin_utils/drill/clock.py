# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how far the clock of a host is ahead of the controller's. No clock is set."""

from __future__ import annotations

import time
from collections.abc import Iterable
from pathlib import Path

from ansible.plugins.action import ActionBase

from ...module_utils.drill.analysis.clock import Clock, Exchange, KernelIdentity, estimate_offset, is_same_kernel

_BOOT_ID = "/proc/sys/kernel/random/boot_id"
_COUNTERS = "/proc/stat"
#: The clock comes first, and no module is sent: each process between our two readings adds to the uncertainty.
_COMMAND = f"date +%s%N; cat {_BOOT_ID} 2>/dev/null; grep -E '^(ctxt|processes) ' {_COUNTERS} 2>/dev/null || true"
_EXCHANGES = 5
_DIGITS_OF_NANOSECONDS = 19


def measure_clock(action: ActionBase) -> Clock:
    """Return the offset of the host of an action. Raises OSError, and AnsibleConnectionFailure."""
    exchanges = []
    identities = []
    for _exchange in range(_EXCHANGES):
        own_identity = _read_own_identity()
        before_ns = time.time_ns()
        result = action._low_level_execute_command(_COMMAND, sudoable=False)
        after_ns = time.time_ns()
        now, boot_id, *counters = [*str(result.get("stdout", "")).splitlines(), "", ""]
        if not now.isdigit() or len(now) < _DIGITS_OF_NANOSECONDS:
            raise OSError(f"cannot read the clock: 'date +%s%N' printed {now!r}")
        exchanges.append(Exchange(before_ns, int(now), after_ns))
        identities.append((own_identity, _parse_identity(boot_id, counters), _read_own_identity()))
    offset = estimate_offset(exchanges, is_same_kernel(identities))
    return {"offset_ns": offset.ns, "uncertainty_ns": offset.uncertainty_ns}


def _parse_identity(boot_id: str, lines: Iterable[str]) -> KernelIdentity:
    counters = dict(line.split()[:2] for line in lines if line.startswith(("ctxt ", "processes ")))
    return KernelIdentity(boot_id.strip(), tuple(int(counters[name]) for name in sorted(counters)))


def _read_own_identity() -> KernelIdentity:
    try:
        return _parse_identity(Path(_BOOT_ID).read_text("ascii"), Path(_COUNTERS).read_text("ascii").splitlines())
    except OSError:
        return KernelIdentity()
