# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The size of the heap.

At most half of the memory, because Lucene needs the page cache. At most 31 GiB, to keep compressed pointers.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from ....pipeline.errors import ErrorMessage, ValidationError

MIB = 1024**2
#: below it pointers are compressed on every JVM
MAX_HEAP_BYTES = 31 * 1024 * MIB
MIN_HEAP_BYTES = 128 * MIB
#: of an automatic heap, so that a machine that reports a few pages less does not restart its node
GRANULE = 64 * MIB
#: options of Java that set the heap, with or without a range of versions before them
OPTION = re.compile(r"\s*(?:[0-9-]+:)?-(?:Xm[sx]|XX:(?:Max|Min|Initial)(?:HeapSize|(RAM\w*))=)(\S*)")
_UNITS = {"": 1, "k": 1024, "m": MIB, "g": 1024 * MIB}


def _parse_size(text: str) -> int:
    match = re.fullmatch(r"([0-9]+)([kmgKMG]?)[bB]?", text.strip())
    if not match:
        raise ValidationError(
            ErrorMessage(f"elasticsearch_heap is {text!r}, has to be a size such as 512m or 4g", "wrong-format")
        )
    return int(match.group(1)) * _UNITS[match.group(2).lower()]


def split_heap(heap: str, options: Sequence[str]) -> tuple[str, list[str]]:
    """Return the heap, which JVM options may set too, and the other options.

    Raises ValidationError if the sizes differ.
    """
    for match in filter(None, map(OPTION.match, options)):
        heap_option = match.group()
        if match.group(1):
            raise ValidationError(
                ErrorMessage(
                    f"elasticsearch_jvm_options: remove {heap_option}, and set elasticsearch_memory_percent", "conflict"
                )
            )
        heap = heap or match.group(2)
        if _parse_size(heap) != _parse_size(match.group(2)):
            raise ValidationError(
                ErrorMessage(
                    f"elasticsearch_jvm_options: remove {heap_option}: the heap is also set to {heap}. "
                    "Set it in elasticsearch_heap only",
                    "conflict",
                )
            )
    return heap, [option for option in options if not OPTION.match(option)]


def compute_heap_bytes(heap_size: str, percent: float, memory_bytes: int, source: str) -> int:
    """Return the wanted heap, or else ``percent`` of the memory. Raises ValidationError if it does not fit.

    ``source`` is the file that has the memory limit, for the message.
    """
    allowed_bytes = int(memory_bytes * percent / 100)
    if not heap_size:
        return max(MIN_HEAP_BYTES, min(allowed_bytes, MAX_HEAP_BYTES) // GRANULE * GRANULE)
    size = _parse_size(heap_size)
    if size > allowed_bytes:
        raise ValidationError(
            ErrorMessage(
                f"elasticsearch_heap is {size // MIB} MiB, but {percent:g} % of the "
                f"{memory_bytes // MIB} MiB here (by {source}) are {allowed_bytes // MIB} MiB; "
                "the kernel's cache of files needs the rest. Lower the heap, or raise elasticsearch_memory_percent",
                "out-of-range",
            )
        )
    if size < MIN_HEAP_BYTES:
        raise ValidationError(
            ErrorMessage(
                f"elasticsearch_heap is {size // MIB} MiB, a node needs {MIN_HEAP_BYTES // MIB} MiB at least",
                "out-of-range",
            )
        )
    return size
