# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws wrong values by a seed, and keeps the outcomes, so that a search can go on after an interruption."""

from __future__ import annotations

import json
import os
import random
import re
import time
from collections import Counter
from pathlib import Path

from tests.harm.cluster import RECORDS
from tests.harm.model import Change, WrongValues
from tests.harm.output import Outcome

#: Each day has another search.
SEED = os.environ.get("SEED") or time.strftime("%Y%m%d")
COUNT = int(os.environ.get("COUNT") or 30)


def draw_changes(wrong_values: WrongValues) -> list[Change]:
    """Return ``COUNT`` changes of one value each. A larger count begins with the same ones."""
    changes = [
        Change(re.sub(r"\W+", "_", f"{path}_{number}"), {path: value})
        for path, values in wrong_values.items()
        for number, value in enumerate(values, 1)
    ]
    return sorted(changes, key=lambda change: random.Random(f"{SEED} {change.name}").random())[:COUNT]


def read_outcomes(system: str) -> dict[str, Outcome]:
    """Return the changes of this seed that have met all demands, as ``format_change`` names them."""
    path = _get_path(system)
    entries = map(json.loads, path.read_text(encoding="utf-8").splitlines() if path.exists() else [])
    return {json.dumps(entry["variables"]): Outcome(entry["outcome"]) for entry in entries}


def format_change(change: Change) -> str:
    """Return its path and its value."""
    return json.dumps(change.variables)


def add_outcome(system: str, change: Change, outcome: Outcome) -> None:
    """Note that a change has met all demands."""
    with _get_path(system).open("a", encoding="utf-8") as file:
        print(json.dumps({"variables": change.variables, "outcome": outcome.value}), file=file)


def format_counts(system: str) -> str:
    """Return how the changes of this seed have ended so far."""
    counts = Counter(read_outcomes(system).values())
    parts = [f"{counts[outcome]} {outcome.value}" for outcome in Outcome if outcome is not Outcome.FAILED]
    return f"The search with SEED={SEED}: {', '.join(parts)}. See {_get_path(system)}"


def _get_path(system: str) -> Path:
    return RECORDS / system / f"search-{SEED}.jsonl"
