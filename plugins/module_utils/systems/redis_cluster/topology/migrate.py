# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves slots with their keys, a batch at a time, so that it can be slowed down, watched, and taken up again.

Source of the procedure: Redis documentation of CLUSTER SETSLOT ("Redis Cluster live resharding explained"). A move that
is interrupted leaves flags on both masters; the next plan finds them and ends it.
"""

from __future__ import annotations

import json
import os
import time
from collections.abc import Sequence
from dataclasses import dataclass, field

from .resp import Client, CommandError, Word

MIGRATE_SECONDS = 20.0
WRITE_SECONDS = 0.5


@dataclass(frozen=True)
class Pace:
    """How fast slots are moved. ``max_slots``: at most so many in one go, 0 for all."""

    batch_keys: int = 100
    pause_ms: int = 0
    max_slots: int = 0


@dataclass
class Progress:
    """How far moving has come; ``path``: a file that shows it."""

    path: str = ""
    total: int = 0
    moved: int = 0
    keys: int = 0
    text: str = ""
    _written: float = field(default=0.0, repr=False)

    def tell(self, text: str, *, is_last: bool = False) -> None:
        """Note where we are; the file is replaced in one step, twice a second at most."""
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
    """One end of a move: the master's id and the connection to it."""

    id: str
    client: Client


def move_slot(slot: int, source: End, target: End, pace: Pace, progress: Progress) -> None:
    """Move one slot. Raises CommandError, Unreachable; then the slot stays open until the next run."""
    target.client.call("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id)
    source.client.call("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id)
    while keys := source.client.call("CLUSTER", "GETKEYSINSLOT", slot, pace.batch_keys):
        _migrate(keys, source.client, target)
        progress.keys += len(keys)
        progress.tell(f"slot {slot}")
        if pace.pause_ms:
            time.sleep(pace.pause_ms / 1000)
    # The target first: should it fail now, the source still sends everybody to it.
    target.client.call("CLUSTER", "SETSLOT", slot, "NODE", target.id)
    try:
        source.client.call("CLUSTER", "SETSLOT", slot, "NODE", target.id)
    except CommandError as error:
        # When this was its last slot, gossip may have been quicker and made a replica of it: before the command came,
        # or (Valkey 8) while it waited for its replicas.
        if "only with masters" not in error.text and error.code != "UNBLOCKED":
            raise


def _migrate(keys: Sequence[str], client: Client, target: End) -> None:
    access = client.access
    # The password travels from master to master inside the protocol, never on a command line.
    secret: list[Word] = ["AUTH2", access.username or "default", access.password] if access.password else []
    # MIGRATE may use its timeout twice, once for each direction.
    client.wait_longer(access.timeout + 2 * MIGRATE_SECONDS)
    host, _colon, port = target.client.where.rpartition(":")
    # REPLACE: an interrupted move may have left a copy. Clients use the source's key as long as it exists.
    client.call("MIGRATE", host, port, "", 0, round(MIGRATE_SECONDS * 1000), "REPLACE", *secret, "KEYS", *keys)
