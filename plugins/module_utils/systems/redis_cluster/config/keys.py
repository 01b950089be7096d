# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encodes the Redis keys of an instance as checksums, so that the controller can compare them. Pure.

The names of keys stay on the node. The text is "SLOT:COUNT:CHECKSUMS ...", with the CRC-32 of each name in eight
hexadecimal digits. A slot with many keys has one checksum of all of them instead, after "=".
"""

from __future__ import annotations

import hashlib
import zlib
from array import array
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from ....parsing.text import encode_text
from .slots import compute_slot

#: Keeps the text of one of three shards below 6 MB.
MAX_LISTED_KEYS = 128
_DIGITS = 8


@dataclass(frozen=True)
class SlotKeys:
    """The keys of one slot."""

    count: int
    checksums: str

    @property
    def has_key_checksums(self) -> bool:
        """Whether each key has a checksum of its own."""
        return not self.checksums.startswith("=")

    def split_checksums(self) -> set[str]:
        """Return the checksums of the keys; none if they are not listed."""
        starts = range(0, len(self.checksums) * self.has_key_checksums, _DIGITS)
        return {self.checksums[start : start + _DIGITS] for start in starts}


def format_keys(names: Iterable[str]) -> str:
    """Return "SLOT:COUNT:CHECKSUMS ..." for these Redis keys. A name may occur twice, as in the replies to SCAN."""
    by_slot: dict[int, array[int]] = defaultdict(lambda: array("L"))
    for name in names:
        by_slot[compute_slot(name)].append(zlib.crc32(name.encode("utf-8", "surrogateescape")))
    entries = []
    for slot, numbers in sorted(by_slot.items()):
        checksums = [f"{number:08x}" for number in sorted(set(numbers))]
        text = "".join(checksums)
        if len(checksums) > MAX_LISTED_KEYS:
            text = f"={hashlib.sha256(encode_text(text)).hexdigest()[:16]}"
        entries.append(f"{slot}:{len(checksums)}:{text}")
    return " ".join(entries)


def parse_keys(text: str) -> dict[int, SlotKeys]:
    """Parse "SLOT:COUNT:CHECKSUMS ...", and return hash slot -> number and checksums of its Redis keys."""
    entries = (entry.split(":") for entry in text.split())
    return {int(slot): SlotKeys(int(count), checksums) for slot, count, checksums in entries}


def count_unique_keys(keys: SlotKeys, others: Sequence[SlotKeys]) -> int:
    """Return how many of ``keys`` none of ``others`` has. Keys that cannot be compared one by one count as unique."""
    if keys in others:
        return 0
    if not keys.has_key_checksums:
        return keys.count
    return len(keys.split_checksums().difference(*(other.split_checksums() for other in others)))
