# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes numbered keys to Redis or Valkey, and repeats what fails, as an application does.

An attempt is good if the write is acknowledged before the timeout of the probe. With ``wait``, WAIT follows each write
on the same connection. The write is protected if so many replicas have it.
"""

from __future__ import annotations

import contextlib
import functools
import itertools
import time
from typing import NamedTuple, Optional

from ..model import Detail, Outcome
from .prober import AttemptResult, ReadError, ReadRequest, WriteProber
from .redis_client import Command, RedisClient, ReplyError, compute_slot
from .spec import Address, ProbeSpec
from .thread_pool import ThreadPool

#: Keys expire after so many seconds, however the drill ends.
_EXPIRY_S = 3600
#: A server that is silent for so many seconds is given up, and the write is repeated.
_REQUEST_TIMEOUT_S = 0.3
_READ_TIMEOUT_S = 5.0
_FIRST_PAUSE_S = 0.02
_LONGEST_PAUSE_S = 0.5
_PAUSE_GROWTH = 1.5
_DEFAULT_WORKERS = 64
_DEFAULT_WAIT_MS = 200
_BATCH = 500
#: errors that a repetition does not fix
_PERMANENT_ERRORS = ("NOAUTH", "WRONGPASS", "NOPERM")


class _Result(NamedTuple):
    seq: int
    outcome: Outcome
    detail: Optional[Detail]


def format_key(spec: ProbeSpec, run_id: str, number: int) -> str:
    """Return the key of a number. With ``slot``, it has a hash tag that puts it into that slot."""
    tag = f"{{{_find_tag(spec.options['slot'])}}}:" if "slot" in spec.options else ""
    return f"steadfast:{tag}{run_id}:{spec.name}:{number}"


@functools.cache
def _find_tag(slot: int) -> str:
    return next(tag for tag in map(str, itertools.count()) if compute_slot(tag) == slot)


class RedisProber(WriteProber):
    """Threads do the writing, because the client blocks."""

    def open(self) -> None:
        """Create the client, and start the worker threads. Raises OSError if a file cannot be read."""
        options = self.spec.options
        self._replicas = options.get("wait", 0)
        self._wait_ms = round(options.get("wait_ms", _DEFAULT_WAIT_MS))
        self._client = RedisClient(self.spec, _REQUEST_TIMEOUT_S + (self._wait_ms / 1000 if self._replicas else 0))
        #: the attempts that may still be good -> their last error
        self._waiting: dict[int, list[str]] = {}
        self._pool: ThreadPool[int, _Result] = ThreadPool(self.runner, self._write_key, self._on_result)
        self._pool.start(options.get("workers", _DEFAULT_WORKERS))
        format_key(self.spec, self.run_id, 0)  # finds the tag before the first attempt

    def send(self, seq: int) -> None:
        """Hand the write to a thread."""
        self._waiting[seq] = ["no writer was free"]
        self._pool.submit(seq)

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Give the write up. Its thread notices that before it tries again."""
        return AttemptResult(Outcome.TIMEOUT, {"why": self._waiting.pop(seq, [""])[-1]}, self.runner.get_age_us(seq))

    def close(self) -> None:
        """End the threads."""
        self._waiting.clear()
        self._pool.close()

    def _on_result(self, result: _Result) -> None:
        self._waiting.pop(result.seq, None)
        self.runner.report_outcome(result.seq, result.outcome, result.detail)

    def _write_key(self, seq: int) -> Optional[_Result]:
        key = format_key(self.spec, self.run_id, seq)
        pause_s = _FIRST_PAUSE_S
        wait: list[Command] = [["WAIT", self._replicas, self._wait_ms]] if self._replicas else []
        errors = self._waiting.get(seq, [])
        errors.append("unanswered")
        while seq in self._waiting:
            try:
                copies = self._client.call_owner(key, ["SET", key, seq, "EX", _EXPIRY_S], *wait)[-1]
            except OSError as error:
                if isinstance(error, ReplyError) and error.code in _PERMANENT_ERRORS:
                    return _Result(seq, Outcome.WRONG, {"why": str(error)[:200]})
                errors.append(str(error)[:200])
            else:
                is_protected = isinstance(copies, int) and copies >= self._replicas
                return _Result(seq, Outcome.OK, {"protected": is_protected} if wait else None)
            # Back off, so that many retrying writers do not slow the other probes down.
            time.sleep(pause_s)
            pause_s = min(pause_s * _PAUSE_GROWTH, _LONGEST_PAUSE_S)
        return None


def read_keys(request: ReadRequest) -> list[int]:
    """Return the numbers that the cluster has, and delete their keys. Raises ReadError."""
    deadline = time.monotonic() + request.timeout_s
    keys = {format_key(request.spec, request.run_id, number): number for number in range(request.attempts)}
    while True:
        with contextlib.closing(RedisClient(request.spec, _READ_TIMEOUT_S)) as client:
            try:
                present = _call_for_each(client, "EXISTS", list(keys))
            except OSError as error:
                if time.monotonic() > deadline:
                    raise ReadError(str(error)) from None
                time.sleep(0.5)
                continue
            with contextlib.suppress(OSError):  # They expire anyway.
                _call_for_each(client, "DEL", present)
            return [keys[key] for key in present]


def _call_for_each(client: RedisClient, command: str, keys: list[str]) -> list[str]:
    """Return the keys for which a command answers 1. Not SCAN: that would walk through all keys of the user."""
    by_owner: dict[Address, list[str]] = {}
    for key in keys:
        by_owner.setdefault(client.find_owner(key), []).append(key)
    matches = []
    for owner, own_keys in by_owner.items():
        for start in range(0, len(own_keys), _BATCH):
            batch = own_keys[start : start + _BATCH]
            for key, reply in zip(batch, client.call(owner, *([command, key] for key in batch))):
                count = client.call_owner(key, [command, key])[0] if isinstance(reply, ReplyError) else reply
                matches += [key] if count == 1 else []
    return matches
