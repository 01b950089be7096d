# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hash slots: ranges as text, and how many slots each shard should have.

Source of the rules: the Redis Cluster specification (16384 slots; a key's slot is CRC16 modulo that).
"""

from __future__ import annotations

import binascii
import functools
from collections.abc import Iterable, Mapping, Sequence

SLOTS = 16384
ALL_SLOTS = frozenset(range(SLOTS))


def compute_slot(key: str) -> int:
    """Return the slot of a key: CRC16 (XMODEM) of the key or its hash tag, modulo 16384."""
    data = key.encode("utf-8", "surrogateescape")
    start = data.find(b"{")
    end = data.find(b"}", start + 1) if start >= 0 else -1
    return binascii.crc_hqx(data[start + 1 : end] if end > start + 1 else data, 0) % SLOTS


def group_ranges(slots: Iterable[int]) -> list[tuple[int, int]]:
    """Return slots as sorted, inclusive ranges."""
    ranges: list[tuple[int, int]] = []
    for slot in sorted(slots):
        if ranges and ranges[-1][1] == slot - 1:
            ranges[-1] = (ranges[-1][0], slot)
        else:
            ranges.append((slot, slot))
    return ranges


@functools.lru_cache(maxsize=64)
def parse_ranges(text: str) -> frozenset[int]:
    """Return the slots of a text such as "0-5460,9000". Raises ValueError for an invalid range."""
    slots: set[int] = set()
    for part in text.replace(",", " ").split():
        low, _dash, high = part.partition("-")
        first = int(low)
        last = int(high or low)
        if not 0 <= first <= last < SLOTS:
            raise ValueError(f"invalid slot range {part!r}: slots go from 0 to {SLOTS - 1}")
        slots.update(range(first, last + 1))
    return frozenset(slots)


def format_ranges(slots: Iterable[int]) -> str:
    """Return slots as a text such as "0-5460,9000"."""
    return ",".join(f"{low}-{high}" if low != high else str(low) for low, high in group_ranges(slots))


def describe_slots(slots: Iterable[int]) -> str:
    """Return slots for a message: "slot 7", "5461 slots (0-5460)". A long list is cut."""
    numbers = list(slots)
    parts = format_ranges(numbers).split(",")
    shown = ",".join(parts[:6]) + (",..." if parts[6:] else "")
    return f"slot {shown}" if len(numbers) == 1 else f"{len(numbers)} slots ({shown})"


def divide_slots(weights: Sequence[float], current: Mapping[int, int]) -> list[int]:
    """Divide all slots by weight, and return the number for each shard.

    ``current`` maps an index of ``weights`` to the present number of slots. Rounding favours shards that already have
    more than their rounded share, so that no slot moves only for a fraction.
    """
    total = sum(weights)
    exact = [SLOTS * weight / total for weight in weights]
    counts = [int(value) for value in exact]
    left = SLOTS - sum(counts)
    order = sorted(
        range(len(weights)),
        key=lambda index: (current.get(index, 0) <= counts[index], -(exact[index] - counts[index]), index),
    )
    for index in order[:left]:
        counts[index] += 1
    return counts
