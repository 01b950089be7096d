# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies keys and function libraries from one server into a cluster.

Commands: DUMP, PTTL, RESTORE, FUNCTION and CLUSTER SLOTS of the Redis documentation.
"""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..config.directives import LOAD_MODULE
from ..config.memory import MAKE_ROOM_OR_ACCEPT, Space, Usage, describe_shortage, list_overfilled, parse_usage
from ..config.replies import parse_fields
from ..config.slots import SLOTS, compute_slot
from ..read.keys import call_all, connect, measure_keys, read_libraries, scan_keys
from ..read.resp import Client, CommandError, Credentials, Unreachable

#: A server answers no client while it packs or unpacks a large value.
VALUE_SECONDS = 60
READS_WHEN_DOWN = "cluster-allow-reads-when-down"


class TransferError(Exception):
    """The data cannot be read, or the cluster does not accept it."""


def explain_refused_key(error: Exception) -> str:
    """Return the error of RESTORE or MIGRATE. The server does not say that it lacks a module."""
    return f"{error}. If the key belongs to a module: {LOAD_MODULE}" if "Bad data format" in str(error) else str(error)


def _read_usage(client: Client) -> Usage:
    return parse_usage(parse_fields(client.call("INFO", "memory")))


class EvictionWatch:
    """Ends a transfer whose target is full after all: sizes are estimates, and clients go on writing."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._before = self._count_evicted()

    def check(self) -> None:
        """Raise TransferError if the target has evicted keys meanwhile."""
        count = self._count_evicted() - self._before
        if count > 0:
            raise TransferError(f"{self._client.address} is full, and has evicted {count} keys. {MAKE_ROOM_OR_ACCEPT}")

    def _count_evicted(self) -> int:
        return int(parse_fields(self._client.call("INFO", "stats"))["evicted_keys"])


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
            self._replicas = {self._masters[row[0]]: [f"{node[0]}:{node[1]}" for node in row[3:]] for row in rows}
            if len(self._masters) == SLOTS:
                return
            reasons.append(f"{seed}: the cluster serves {len(self._masters)} of {SLOTS} slots")
        raise TransferError(f"nothing was copied, because the target cluster is not available: {'; '.join(reasons)}")

    def close(self) -> None:
        """Close the connections."""
        for client in self._clients.values():
            client.close()

    def check_room(self, source: Client, reserved: Mapping[str, int], spaces: Sequence[Space] = ()) -> dict[str, int]:
        """Raise TransferError unless the keys of a server fit. Return ``reserved`` plus what they take.

        ``reserved``: address of a master -> the bytes that it gets before these keys. ``spaces`` has addresses, too.
        """
        total = 0
        growth: Counter[str] = Counter()
        buffers: Counter[str] = Counter()
        for batch in scan_keys(source):
            sizes = dict(zip(batch, measure_keys(source, batch)))
            total += sum(sizes.values())
            for address, keys in self._select_keys(batch).items():
                for key, former_size in zip(keys, measure_keys(self._get_client(address), keys)):
                    added = sizes[key] if former_size == 1 else max(0, sizes[key] - former_size)
                    growth[address] += added
                    # The server has a value twice while it receives it, beside the one that it replaces.
                    buffers[address] = max(buffers[address], 2 * sizes[key] - added)
        factor = _read_usage(source).data / max(1, total)
        result = {address: int(size) for address, size in reserved.items()}
        shortages = []
        for address, size in growth.items():
            result[address] = result.get(address, 0) + round(size * factor)
            needed = _read_usage(self._get_client(address)).used + result[address] + buffers[address]
            limits = self._read_limits(address)
            shortages += [
                describe_shortage(name, needed, limit) for name, limit in limits.items() if 0 < limit < needed
            ]
        of_replicas = {replica: size for master, size in result.items() for replica in self._replicas.get(master, ())}
        shortages += list_overfilled(spaces, {**of_replicas, **result})
        if shortages:
            raise TransferError(
                f"the keys do not fit, and were not copied: {'; '.join(shortages)}. {MAKE_ROOM_OR_ACCEPT}"
            )
        return result

    def copy(self, source: Client, *, is_check: bool = False, may_evict: bool = False) -> CopyResult:
        """Copy all keys and libraries of a server; with ``is_check`` only count. Raises TransferError, Unreachable."""
        if others := sorted(set(parse_fields(source.call("INFO", "keyspace"))) - {"db0"}):
            raise TransferError(
                f"nothing was copied: the source has keys in {', '.join(others)}, and a cluster has only db0"
            )
        result = CopyResult(libraries=self._load_libraries(read_libraries(source), is_check))
        source.set_timeout(VALUE_SECONDS)
        watches = {address: EvictionWatch(self._get_client(address)) for address in self._replicas}
        for batch in scan_keys(source):
            selected = self._select_keys(batch)
            result.keys += len(batch)
            result.present += len(batch) - sum(map(len, selected.values()))
            for address, keys in selected.items():
                result.copied += len(keys) if is_check else self._copy_keys(source, address, keys)
                if not (is_check or may_evict):
                    watches[address].check()
        return result

    def _select_keys(self, batch: Sequence[str]) -> dict[str, list[str]]:
        """Return address -> the keys to send there. A value takes memory even if the master then refuses it."""
        by_master: dict[str, list[str]] = {}
        for key in batch:
            by_master.setdefault(self._masters[compute_slot(key)], []).append(key)
        if not self._replaces:
            for address, keys in by_master.items():
                replies = self._get_client(address).pipeline([["EXISTS", key] for key in keys])
                by_master[address] = [key for key, reply in zip(keys, replies) if reply != 1]
        return {address: keys for address, keys in by_master.items() if keys}

    def _copy_keys(self, source: Client, address: str, keys: Sequence[str]) -> int:
        """Return how many the master has taken."""
        # An instance that has lost its cluster refuses reads. The setting is put back in the same request.
        before = source.call("CONFIG", "GET", READS_WHEN_DOWN)
        reads = [[word, key] for key in keys for word in ("PTTL", "DUMP")]
        answers = call_all(source, [["CONFIG", "SET", READS_WHEN_DOWN, "yes"], *reads, ["CONFIG", "SET", *before]])
        options = ["REPLACE"] if self._replaces else []
        commands = [
            ["RESTORE", key, max(0, ttl), value, *options]
            for key, ttl, value in zip(keys, answers[1::2], answers[2::2])
            if value is not None and ttl != 0  # else it has just expired
        ]
        replies = self._get_client(address).pipeline(commands)
        for reply in replies:
            if isinstance(reply, CommandError) and reply.code != "BUSYKEY":
                raise TransferError(f"{address} does not accept a key: {explain_refused_key(reply)}")
        return replies.count("OK")

    def _read_limits(self, master: str) -> dict[str, int]:
        """Return the ``maxmemory`` of a shard, by address. That of a replica counts from its failover on."""
        limits = {master: _read_usage(self._get_client(master)).limit}
        for replica in self._replicas[master]:
            with contextlib.suppress(Unreachable):
                limits[replica] = _read_usage(self._get_client(replica)).limit
        return limits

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
            self._clients[address].set_timeout(VALUE_SECONDS)
        return self._clients[address]
