# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves slots with their keys in batches, so that a move can be slowed down, watched and resumed.

Source: the Redis documentation of CLUSTER SETSLOT ("Redis Cluster live resharding explained"). An interrupted move
leaves marks on both masters. The next plan finds them and completes the move.
"""

from __future__ import annotations

import json
import os
import time
from collections.abc import Sequence
from dataclasses import dataclass, field

from ....host.process import poll
from ..replies import parse_fields
from ..resp import Client, CommandError, Unreachable, Word
from .keep import DumpedKey, dump_keys, write_snapshot
from .transfer import TransferError

MIGRATE_SECONDS = 20.0
WRITE_SECONDS = 0.5
UNCONFIRMED_BYTES = 8 * 1024**2
"""After this much data, a move waits for the replicas of its target."""


@dataclass(frozen=True)
class Pace:
    """The speed of a move. ``max_slots`` limits the slots of one run; 0 means no limit."""

    batch_keys: int = 100
    pause_ms: int = 0
    max_slots: int = 0


@dataclass
class Progress:
    """The progress of all moves. It is also written to the file ``path``."""

    path: str = ""
    total: int = 0
    moved: int = 0
    keys: int = 0
    text: str = ""
    _written: float = field(default=0.0, repr=False)

    def report(self, text: str, *, is_last: bool = False) -> None:
        """Record the progress. The file is replaced atomically, at most twice a second."""
        self.text = f"{self.moved} of {self.total} slots moved, {self.keys} keys: {text}"
        now = time.monotonic()
        if not self.path or (now - self._written < WRITE_SECONDS and not is_last):
            return
        self._written = now
        with open(f"{self.path}.new", "w", encoding="utf-8") as stream:
            json.dump({"total": self.total, "moved": self.moved, "keys": self.keys, "text": self.text}, stream)
        os.replace(f"{self.path}.new", self.path)


@dataclass(frozen=True)
class End:
    """One end of a move: the master's id, the connection to it, and for a target those to its replicas."""

    id: str
    client: Client
    replicas: Sequence[Client] = ()


def move_slot(slot: int, source: End, target: End, pace: Pace, progress: Progress, *, keep_dir: str) -> None:
    """Move one slot. Raises CommandError, OSError, TransferError; then the slot stays open until the next run.

    The source deletes a key before the replicas of the target have it. If the move fails in that moment, such keys
    are written to a file in ``keep_dir``.
    """
    target.client.call("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id)
    source.client.call("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id)
    unconfirmed: list[DumpedKey] = []
    try:
        while keys := source.client.call("CLUSTER", "GETKEYSINSLOT", slot, pace.batch_keys):
            # MIGRATE may use its timeout twice, once for each direction.
            source.client.set_timeout(source.client.credentials.timeout + 2 * MIGRATE_SECONDS)
            unconfirmed += dump_keys(source.client, keys) if target.replicas else []
            _migrate_keys(keys, source.client, target)
            progress.keys += len(keys)
            progress.report(f"slot {slot}")
            if sum(len(key.payload) for key in unconfirmed) > UNCONFIRMED_BYTES:
                _wait_for_replicas(target)
                unconfirmed.clear()
            if pace.pause_ms:
                time.sleep(pace.pause_ms / 1000)
        if unconfirmed:
            _wait_for_replicas(target)
    except (CommandError, Unreachable, TransferError) as error:
        if not unconfirmed:
            raise
        copy = write_snapshot(keep_dir, f"slot-{slot}", unconfirmed)
        raise TransferError(
            f"{error}. If the target fails over now, keys of slot {slot} may be missing. The module redis_restore "
            f"brings them back from this copy: {copy}"
        ) from None
    # The target first: should it fail now, the source still redirects clients to it.
    target.client.call("CLUSTER", "SETSLOT", slot, "NODE", target.id)
    try:
        source.client.call("CLUSTER", "SETSLOT", slot, "NODE", target.id)
    except CommandError as error:
        # When this was its last slot, gossip may have been quicker and made a replica of it: before the command came,
        # or (Valkey 8) while it waited for its replicas.
        if "only with masters" not in error.text and error.code != "UNBLOCKED":
            raise


def _wait_for_replicas(target: End) -> None:
    def read_offset(client: Client) -> int:
        return int(parse_fields(client.call("INFO", "replication"))["master_repl_offset"])

    offset = read_offset(target.client)
    if not poll(lambda: min(map(read_offset, target.replicas)) >= offset, bool, MIGRATE_SECONDS, 0.002):
        raise TransferError(f"the replicas of the target have not received the keys after {MIGRATE_SECONDS:g} s")


def _migrate_keys(keys: Sequence[str], client: Client, target: End) -> None:
    credentials = client.credentials
    # The password travels from master to master inside the protocol, never on a command line.
    secret: list[Word] = (
        ["AUTH2", credentials.username or "default", credentials.password] if credentials.password else []
    )
    host, _colon, port = target.client.address.rpartition(":")
    # REPLACE: an interrupted move may have left a copy. Clients use the source's key as long as it exists.
    client.call("MIGRATE", host, port, "", 0, round(MIGRATE_SECONDS * 1000), "REPLACE", *secret, "KEYS", *keys)
