# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves slots with their keys in batches, so that a move can be slowed down, watched and resumed.

Source: the Redis documentation of CLUSTER SETSLOT ("Redis Cluster live resharding explained"). An interrupted move
leaves marks on both masters. The next plan finds them and completes the move.
"""

from __future__ import annotations

import json
import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from .....host.copies import rename_path
from .....host.deletion import remove_file
from .....host.files import write_atomically
from .....host.process import poll
from ...config.replies import parse_fields
from ...read.resp import Client, CommandError, Unreachable, Word
from ..transfer import TransferError
from .dump import Snapshot, dump_keys, write_snapshot

MIGRATE_SECONDS = 20.0
#: for a replica that has to copy its whole master again
FULL_SYNC_SECONDS = 600.0
WRITE_SECONDS = 0.5
#: The file of a batch that is on its way begins with this, and with the replication id of the target.
_BATCH_PREFIX = "moving-"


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
        progress = {"total": self.total, "moved": self.moved, "keys": self.keys, "text": self.text}
        write_atomically(self.path, json.dumps(progress).encode())


@dataclass(frozen=True)
class MoveEndpoint:
    """One end of a move: the master's id, the connection to it, and for a target those to its replicas."""

    id: str
    client: Client
    replicas: Sequence[Client] = ()


def move_slot(
    slot: int, source: MoveEndpoint, target: MoveEndpoint, pace: Pace, progress: Progress, *, keep_dir: str
) -> None:
    """Move one slot. Raises CommandError, OSError, TransferError; then the slot stays open until the next run.

    The source deletes a key before the replicas of the target have it. So each batch is first written to a file in
    ``keep_dir``. That file stays if the move fails or is killed; see ``clean_up_batch_files``.
    """
    target.client.call("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id)
    source.client.call("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id)
    while keys := source.client.call("CLUSTER", "GETKEYSINSLOT", slot, pace.batch_keys):
        # MIGRATE may use its timeout twice, once for each direction.
        source.client.set_timeout(source.client.credentials.timeout + 2 * MIGRATE_SECONDS)
        if target.replicas:
            name = f"{_BATCH_PREFIX}{_read_replication(target.client)['master_replid']}-slot-{slot}"
            _migrate_with_copy(
                keys, source.client, target, write_snapshot(keep_dir, name, dump_keys(source.client, keys))
            )
        else:
            _migrate_keys(keys, source.client, target)
        progress.keys += len(keys)
        progress.report(f"slot {slot}")
        if pace.pause_ms:
            time.sleep(pace.pause_ms / 1000)
    # The target first: should it fail now, the source still redirects clients to it.
    target.client.call("CLUSTER", "SETSLOT", slot, "NODE", target.id)
    try:
        source.client.call("CLUSTER", "SETSLOT", slot, "NODE", target.id)
    except CommandError as error:
        # When this was its last slot, gossip may have been quicker and made a replica of it: before the command came,
        # or (Valkey 8) while it waited for its replicas.
        if "only with masters" not in error.text and error.code != "UNBLOCKED":
            raise


def clean_up_batch_files(keep_dir: str, replication_ids: Collection[str]) -> list[str]:
    """Remove the files of interrupted moves whose keys have arrived. Return a warning for each other one, once.

    ``replication_ids`` are those of the masters of a healthy cluster. A failover or a restart changes that id.
    Raises OSError.
    """
    warnings = []
    for path in sorted(Path(keep_dir).glob(f"{_BATCH_PREFIX}*.rdb")):
        replication_id, _dash, name = path.name.removeprefix(_BATCH_PREFIX).partition("-")
        if replication_id in replication_ids:
            remove_file(str(path))
            continue
        rename_path(str(path), str(path.with_name(name)))
        warnings.append(
            "a move was interrupted, and its target has failed over or restarted, so keys may be missing. "
            f"The module redis_restore adds those that are missing, from the keys in {path.with_name(name)}"
        )
    return warnings


def _migrate_with_copy(keys: Sequence[str], client: Client, target: MoveEndpoint, copy: Snapshot) -> None:
    """Migrate keys, and delete their backup file once the replicas of the target have them. Raises TransferError."""
    try:
        _migrate_keys(keys, client, target)
        _wait_for_replicas(target)
    except (CommandError, Unreachable, TransferError) as error:
        raise TransferError(
            f"{error}. If the target fails over now, keys may be missing. The module redis_restore brings them back "
            f"from this copy: {copy}"
        ) from None
    remove_file(copy.path)


def _read_replication(client: Client) -> dict[str, str]:
    return parse_fields(client.call("INFO", "replication"))


def _wait_for_replicas(target: MoveEndpoint) -> None:
    def read_offset(client: Client) -> int:
        return int(_read_replication(client)["master_repl_offset"])

    offset = read_offset(target.client)
    started_at = time.monotonic()
    while not poll(lambda: min(map(read_offset, target.replicas)) >= offset, bool, MIGRATE_SECONDS, 0.002):
        seconds = time.monotonic() - started_at
        if seconds > FULL_SYNC_SECONDS or not _is_in_full_sync(target):
            raise TransferError(
                f"the replicas of the target master have not received the moved keys after {seconds:.0f} s"
            )


def _is_in_full_sync(target: MoveEndpoint) -> bool:
    """A key that is larger than client-output-buffer-limit ends the links to the replicas: redis/redis#6999."""
    text = "".join(client.call("INFO", "replication") for client in (target.client, *target.replicas))
    return "state=wait_bgsave" in text or "master_sync_in_progress:1" in text


def _migrate_keys(keys: Sequence[str], client: Client, target: MoveEndpoint) -> None:
    """Move these keys to the target master with MIGRATE."""
    credentials = client.credentials
    # The password travels from master to master inside the protocol, never on a command line.
    secret: list[Word] = (
        ["AUTH2", credentials.username or "default", credentials.password] if credentials.password else []
    )
    host, _colon, port = target.client.address.rpartition(":")
    # REPLACE: an interrupted move may have left a copy. Clients use the source's key as long as it exists.
    client.call("MIGRATE", host, port, "", 0, round(MIGRATE_SECONDS * 1000), "REPLACE", *secret, "KEYS", *keys)
