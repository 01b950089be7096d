# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies keys and function libraries from one server into a cluster.

Commands: DUMP, PTTL, RESTORE, FUNCTION and CLUSTER SLOTS of the Redis documentation.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..config.replies import parse_fields
from ..config.slots import SLOTS, compute_slot
from .resp import Client, CommandError, Credentials, Unreachable, Word

BATCH = 200
READS_WHEN_DOWN = "cluster-allow-reads-when-down"


class TransferError(Exception):
    """The data cannot be read, or the cluster does not accept it."""


def connect(address: str, credentials: Credentials) -> Client:
    """Connect to host:port. Raises Unreachable, CommandError."""
    host, _colon, port = address.rpartition(":")
    return Client(host, int(port), credentials)


def call_all(client: Client, commands: Sequence[Sequence[Word]]) -> list[Any]:
    """Send several commands at once. Raises the first CommandError, Unreachable."""
    answers = client.pipeline(commands)
    for answer in answers:
        if isinstance(answer, CommandError):
            raise answer
    return answers


def scan_keys(client: Client) -> Iterator[list[str]]:
    """Yield the names of all keys that have not expired, in batches. Raises CommandError, Unreachable."""
    cursor = ""
    while cursor != "0":
        cursor, keys = client.call("SCAN", cursor or "0", "COUNT", BATCH)
        yield keys


def count_keys_by_slot(client: Client) -> dict[int, int]:
    """Return slot -> number of keys, for the slots that have any. Raises CommandError, Unreachable."""
    counts = call_all(client, [[b"CLUSTER", b"COUNTKEYSINSLOT", slot] for slot in range(SLOTS)])
    return {slot: count for slot, count in enumerate(counts) if count}


def read_libraries(client: Client) -> dict[str, str]:
    """Return the code of the function libraries by name. Servers before Redis 7 have none."""
    answer = client.pipeline([["FUNCTION", "LIST", "WITHCODE"]])[0]
    rows = [] if isinstance(answer, CommandError) else [dict(zip(row[::2], row[1::2])) for row in answer]
    return {row["library_name"]: row["library_code"] for row in rows}


@dataclass
class CopyResult:
    """Numbers of keys: in the source, copied, and already in the cluster. Names of the libraries that were loaded."""

    keys: int = 0
    copied: int = 0
    present: int = 0
    libraries: list[str] = field(default_factory=list)


class TargetCluster:
    """A running cluster, found by the first of ``seeds`` (host:port) that knows all slots. Raises TransferError."""

    def __init__(self, seeds: Sequence[str], credentials: Credentials, *, replaces: bool = False) -> None:
        self._credentials = credentials
        self._replaces = replaces
        self._clients: dict[str, Client] = {}
        reasons = []
        for seed in seeds:
            try:
                with connect(seed, credentials) as client:
                    rows = client.call("CLUSTER", "SLOTS")
            except (Unreachable, CommandError) as error:
                reasons.append(str(error))
                continue
            self._masters = {
                slot: f"{master[0]}:{master[1]}" if master[0] else seed
                for first, last, master, *_replicas in rows
                for slot in range(first, last + 1)
            }
            if len(self._masters) == SLOTS:
                return
            reasons.append(f"{seed}: the cluster serves {len(self._masters)} of {SLOTS} slots")
        raise TransferError(f"nothing was copied, because the target cluster is not available: {'; '.join(reasons)}")

    def close(self) -> None:
        """Close the connections."""
        for client in self._clients.values():
            client.close()

    def copy(self, source: Client, *, is_check: bool = False) -> CopyResult:
        """Copy all keys and libraries of a server; with ``is_check`` only count. Raises TransferError, Unreachable."""
        if others := sorted(set(parse_fields(source.call("INFO", "keyspace"))) - {"db0"}):
            raise TransferError(
                f"nothing was copied: the source has keys in {', '.join(others)}, and a cluster has only db0"
            )
        result = CopyResult(libraries=self._load_libraries(read_libraries(source), is_check))
        before = source.call("CONFIG", "GET", READS_WHEN_DOWN)
        for keys in scan_keys(source):
            result.keys += len(keys)
            # An instance that has lost its cluster refuses reads. The setting is put back in the same request.
            reads = [[word, key] for key in keys for word in ("PTTL", "DUMP")]
            answers = call_all(source, [["CONFIG", "SET", READS_WHEN_DOWN, "yes"], *reads, ["CONFIG", "SET", *before]])
            by_master: dict[str, list[list[Word]]] = {}
            for key, ttl, value in zip(keys, answers[1::2], answers[2::2]):
                if value is not None and ttl != 0:  # else it has just expired
                    restore = ["RESTORE", key, max(0, ttl), value]
                    if self._replaces:
                        restore.append("REPLACE")
                    by_master.setdefault(self._masters[compute_slot(key)], []).append(
                        ["EXISTS", key] if is_check else restore
                    )
            for address, commands in by_master.items():
                for answer in self._get_client(address).pipeline(commands):
                    if isinstance(answer, CommandError) and answer.code != "BUSYKEY":
                        raise TransferError(f"{address} does not accept a key: {answer}")
                    is_present = answer not in ("OK", 0) and not self._replaces
                    result.present += is_present
                    result.copied += not is_present
        return result

    def _load_libraries(self, libraries: dict[str, str], is_check: bool) -> list[str]:
        """Load function libraries on each master that needs them, and return their names."""
        loaded = set()
        for client in map(self._get_client, set(self._masters.values())):
            loaded_code = read_libraries(client)
            for name, code in libraries.items():
                if name not in loaded_code or (self._replaces and loaded_code[name] != code):
                    loaded.add(name)
                    if not is_check:
                        client.call("FUNCTION", "LOAD", "REPLACE", code)
        return sorted(loaded)

    def _get_client(self, address: str) -> Client:
        if address not in self._clients:
            self._clients[address] = connect(address, self._credentials)
        return self._clients[address]
