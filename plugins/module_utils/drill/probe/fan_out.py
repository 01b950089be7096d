# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probes that send one request to all Elasticsearch nodes in parallel: for the elected master, and for the health.

Threads send the requests, so a slow node does not delay the others. A response after the end of its attempt is
ignored.
"""

from __future__ import annotations

from abc import abstractmethod
from collections import Counter
from typing import Any, NamedTuple, Optional

from ..model import Detail, Outcome
from .documents import Server, list_servers, send_request
from .prober import AttemptResult, Prober
from .thread_pool import ThreadPool

PARALLEL_ATTEMPTS = 4
"""There are threads for so many attempts. Further attempts are queued, and may time out there."""


class _Request(NamedTuple):
    seq: int
    server: Server


class _Response(NamedTuple):
    seq: int
    body: Any
    """None after an error, which is in ``reason``."""
    reason: str


class FanOutProber(Prober):
    """Sends each request to all nodes. A subclass evaluates the responses."""

    PATH = ""
    """The node must forward this request to its master, and fail at once if it has none."""

    @abstractmethod
    def handle_response(self, seq: int, body: Any) -> str:
        """Handle the response of one node. Call ``end_attempt`` if that decides it, or else return what is missing."""

    def open(self) -> None:
        """Start the worker threads."""
        self._servers = list_servers(self.spec)
        self._waiting: set[int] = set()
        self._reasons: dict[int, str] = {}
        self._pool: ThreadPool[_Request, _Response] = ThreadPool(self.runner, self._query_node, self._on_result)
        self._pool.start(len(self._servers) * PARALLEL_ATTEMPTS)

    def send(self, seq: int) -> None:
        """Queue the request for each node."""
        self._waiting.add(seq)
        for server in self._servers:
            self._pool.submit(_Request(seq, server))

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Return a timeout, with the reason why the responses did not decide the attempt."""
        self._waiting.discard(seq)
        reason = self._reasons.pop(seq, "") or "no node answered"
        return AttemptResult(Outcome.TIMEOUT, {"why": reason}, self.runner.get_age_us(seq))

    def close(self) -> None:
        """End the worker threads."""
        self._waiting.clear()
        self._pool.close()
        for server in self._servers:
            server.disconnect()

    def end_attempt(self, seq: int, outcome: Outcome, detail: Detail) -> None:
        """Report the outcome of an attempt, and ignore further responses to it."""
        self._waiting.discard(seq)
        self._reasons.pop(seq, None)
        self.runner.report_outcome(seq, outcome, detail)

    def _query_node(self, request: _Request) -> Optional[_Response]:
        if request.seq not in self._waiting:
            # The attempt has timed out in the queue.
            return None
        seconds = self.spec.timeout_us / 1_000_000
        try:
            return _Response(request.seq, send_request(request.server, "GET", self.PATH, timeout=seconds) or {}, "")
        except (OSError, ValueError) as error:
            return _Response(request.seq, None, f"{request.server.address.host}: {error}"[:200])

    def _on_result(self, response: _Response) -> None:
        if response.seq not in self._waiting:
            return
        if response.body is None:
            self._reasons.setdefault(response.seq, response.reason)
            return
        reason = self.handle_response(response.seq, response.body)
        if response.seq in self._waiting:
            self._reasons[response.seq] = reason


class MasterProber(FanOutProber):
    """Checks that there is an elected master.

    An attempt is good if more than half of the nodes get a response from the same master in time. So an old master
    that is cut off does not count, nor does a node that still follows a dead master.
    """

    PATH = "/_cluster/state/master_node,nodes?filter_path=master_node,nodes.*.name&master_timeout=50ms"

    def open(self) -> None:
        """Start the worker threads, with no votes counted."""
        self._votes: dict[int, Counter[str]] = {}
        super().open()

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Drop the votes of an attempt that has timed out."""
        self._votes.pop(seq, None)
        return super().abandon(seq)

    def handle_response(self, seq: int, body: Any) -> str:
        """Count which master a node follows, and end the attempt at a majority. Return the counts as text."""
        node = str(body.get("master_node") or "")
        master = str(((body.get("nodes") or {}).get(node) or {}).get("name") or node)
        votes = self._votes.setdefault(seq, Counter())
        if master:
            votes[master] += 1
            if votes[master] * 2 > len(self._servers):
                del self._votes[seq]
                self.end_attempt(seq, Outcome.OK, {"who": master})
        return ", ".join(f"{count} of {len(self._servers)} follow {name}" for name, count in sorted(votes.items()))


class HealthProber(FanOutProber):
    """Checks that each shard has an active copy.

    The first response decides: red is wrong, yellow and green are good. Without a master, the attempt is lost.
    """

    PATH = "/_cluster/health?filter_path=status,unassigned_shards&master_timeout=50ms"

    def handle_response(self, seq: int, body: Any) -> str:
        """End the attempt with the health status in a response. Return an error if the response has no status."""
        status = str(body.get("status") or "")
        if not status:
            return f"no health status in the response {body}"[:200]
        unassigned = body.get("unassigned_shards")
        is_red = status == "red"
        detail: Detail = {"status": status}
        detail.update({"why": f"red, {unassigned} shards are unassigned"} if is_red else {})
        self.end_attempt(seq, Outcome.WRONG if is_red else Outcome.OK, detail)
        return ""
