# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How large the heap is, and which one is refused."""

from __future__ import annotations

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.heap import compute_heap_bytes

GIB = 1024**3


def test_half_of_the_memory_is_the_heap_and_31_gib_at_most() -> None:
    assert compute_heap_bytes("", 50, 8 * GIB, "x") == 4 * GIB
    assert compute_heap_bytes("", 50, 256 * GIB, "x") == 31 * GIB


def test_the_smallest_heap_is_one_that_may_be_asked_for() -> None:
    assert compute_heap_bytes("128m", 50, 8 * GIB, "x") == compute_heap_bytes("", 50, GIB // 8, "x") == GIB // 8


@pytest.mark.parametrize(
    ("wanted", "words"), [("5g", "4096 MiB"), ("5 apples", "has to be a size"), ("64m", "128 MiB at least")]
)
def test_a_heap_that_does_not_fit_is_refused(wanted: str, words: str) -> None:
    with pytest.raises(ValidationError, match=words):
        compute_heap_bytes(wanted, 50, 8 * GIB, "/sys/fs/cgroup/memory.max")
