# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interfaces between the runner and the kinds of probes.

A prober starts an attempt and returns at once. It reports the outcome to the runner later. It never blocks and has
no clock: the runner handles intervals, timeouts and the times of samples.
"""

from __future__ import annotations

import errno
import socket
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional, Union

from ..model import Detail, Outcome
from .spec import ProbeSpec

_OUTCOMES: Mapping[int, Outcome] = {
    errno.ECONNREFUSED: Outcome.REFUSED,
    errno.ECONNRESET: Outcome.RESET,
    errno.ECONNABORTED: Outcome.RESET,
    errno.EPIPE: Outcome.RESET,
    errno.ENOTCONN: Outcome.RESET,
    errno.EHOSTUNREACH: Outcome.UNREACHABLE,
    errno.ENETUNREACH: Outcome.UNREACHABLE,
    errno.EHOSTDOWN: Outcome.UNREACHABLE,
    errno.ENETDOWN: Outcome.UNREACHABLE,
    errno.ETIMEDOUT: Outcome.TIMEOUT,
}


Selectable = Union[socket.socket, int]
"""What can be waited for: a socket, or a file descriptor."""


class AttemptResult(NamedTuple):
    """How an attempt has ended."""

    outcome: Outcome
    detail: Optional[Detail]
    latency_us: int


class RunnerInterface(ABC):
    """The runner, as one prober sees it."""

    @abstractmethod
    def watch(self, sock: Selectable, events: int, on_ready: Callable[[int], None]) -> None:
        """Call ``on_ready(mask)`` when the socket is ready. A second call replaces events and callback."""

    @abstractmethod
    def unwatch(self, sock: Selectable) -> None:
        """Stop watching; harmless for a socket that is not watched."""

    @abstractmethod
    def report_outcome(self, seq: int, outcome: Outcome, detail: Optional[Detail] = None) -> None:
        """Report the end of an attempt; ignored when the attempt has already timed out."""

    @abstractmethod
    def get_age_us(self, seq: int) -> int:
        """Return how long ago attempt ``seq`` was sent; 0 for one that has ended."""


class Prober(ABC):
    """One probe of one kind; ``open`` once, ``send`` at every slot."""

    def __init__(self, spec: ProbeSpec, runner: RunnerInterface) -> None:
        self.spec = spec
        self.runner = runner

    @abstractmethod
    def open(self) -> None:
        """Get ready: resolve names, open sockets shared by all attempts. May raise OSError."""

    @abstractmethod
    def send(self, seq: int) -> None:
        """Start attempt ``seq`` without blocking."""

    @abstractmethod
    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Release the resources of an attempt that has timed out.

        Return the result to record, or None for a plain timeout. A probe that collects several replies knows its
        result only now.
        """

    @abstractmethod
    def close(self) -> None:
        """Release all sockets, threads and processes."""


def classify_errno(number: Optional[int]) -> Outcome:
    """Return the outcome for an errno. An error that only the client host can cause is LOCAL."""
    return _OUTCOMES.get(number or 0, Outcome.LOCAL)


class Endpoint(NamedTuple):
    """A resolved target."""

    family: socket.AddressFamily
    address: tuple[Any, ...]


def resolve_target(spec: ProbeSpec, kind: socket.SocketKind) -> Endpoint:
    """Return the first address of the target. Raises OSError if its name does not resolve.

    This is called once per run, so that name resolution does not delay the attempts.
    """
    family = {"ipv4": socket.AF_INET, "ipv6": socket.AF_INET6}.get(spec.family, socket.AF_UNSPEC)
    try:
        addresses = socket.getaddrinfo(spec.target, spec.port or 0, family, kind)
    except socket.gaierror as error:
        raise OSError(f"{spec.name}: the name {spec.target} does not resolve ({error.strerror})") from None
    return Endpoint(addresses[0][0], addresses[0][4])


@dataclass(frozen=True)
class ReadRequest:
    """The writes that a reader looks for."""

    spec: ProbeSpec
    run_id: str
    #: all numbers are below this one
    attempts: int = 0
    #: seconds to wait for a system that does not answer
    timeout_s: float = 60


Reader = Callable[[ReadRequest], Iterable[int]]


class ReadError(RuntimeError):
    """The writes could not be read back. The message says why."""


class WriteProber(Prober):
    """A prober whose ``send(seq)`` writes the number ``seq``. It reports OK only for an acknowledged write.

    It also needs a reader in ``kinds``, which returns the stored numbers and removes them. ``analysis.writes``
    compares both.
    """

    #: Keeps the writes of different runs apart. It is set before ``open``.
    run_id: str = ""
