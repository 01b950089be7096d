# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Acknowledged writes. A kind of probe that writes has two parts, each with a row in ``kinds``:

* a ``WriteProber`` whose ``send(seq)`` writes the number ``seq``, and reports OK only if the system acknowledges it;
* a reader that returns every number that it finds afterwards, and removes what the probe has written.

``timeline.accounting`` compares both.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from .prober import Prober
from .spec import ProbeSpec


@dataclass(frozen=True)
class ReadRequest:
    """The writes that a reader looks for."""

    spec: ProbeSpec
    run_id: str
    #: all numbers are below this one
    attempts: int = 0
    #: seconds to wait for a system that does not answer
    patience_s: float = 60


Reader = Callable[[ReadRequest], Iterable[int]]


class ReadError(RuntimeError):
    """The writes could not be read back. The message says why."""


class WriteProber(Prober):
    """A prober whose attempts are writes of their own numbers."""

    #: Keeps the writes of different runs apart. It is set before ``open``.
    run_id: str = ""
