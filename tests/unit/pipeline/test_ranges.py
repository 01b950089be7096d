# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A timer in the wrong unit is refused."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Any

import pytest
from module_utils.pipeline.variables.ranges import RANGES, check_ranges, find_range
from pipeline_run import ROOT, collection_errors, load_options, resolve_variables

OPTIONS = load_options(path.name for path in (ROOT / "roles").iterdir())


def list_options(options: Any, prefix: str = "") -> Iterator[tuple[str, Any]]:
    for name, option in options.items():
        yield prefix + name, option
        yield from list_options(option.get("options", {}), f"{prefix}{name}.")


ALL = dict(list_options(OPTIONS))
TIMERS = {
    path: option
    for path, option in ALL.items()
    if option.get("type") in ("int", "float")
    and re.search(r"(timeout|interval|delay|period|_ms|seconds|_days|_pause|downtime)$", path)
}


def test_each_timer_has_a_range_and_each_range_a_variable() -> None:
    assert len(TIMERS) > 50
    assert [path for path in TIMERS if not find_range(path)] == []
    assert [pattern for pattern in RANGES if not any(fnmatchcase(path, pattern) for path in ALL)] == []


@pytest.mark.parametrize("path", [path for path, option in ALL.items() if option.get("default") and find_range(path)])
def test_a_default_is_plausible_and_not_in_the_other_unit(path: str) -> None:
    limits: Any = find_range(path)
    default = ALL[path]["default"]
    assert not check_ranges(path, default)
    if re.fullmatch(r"[\d.]+", str(default)):
        wrong = float(default) / 1000 if limits.unit == "milliseconds" else float(default) * 1000
        (error,) = check_ranges(path, wrong)
        assert limits.unit in error


@pytest.mark.parametrize(
    ("name", "value", "place"),
    [
        ("redis_cluster_node_timeout", 5, "redis_cluster_node_timeout"),
        ("elasticsearch_fault_timeout_ms", "10", "elasticsearch_fault_timeout_ms"),
        ("pacemaker_totem", {"token": 3}, "pacemaker_totem.token"),
        (
            "keepalived_scripts",
            [{"name": "a", "command": "/bin/true", "interval": 2000}],
            "keepalived_scripts[0].interval",
        ),
    ],
)
def test_an_implausible_number_is_refused_unless_its_variable_is_accepted(name: str, value: Any, place: str) -> None:
    with pytest.raises(collection_errors.ValidationError, match=rf"^{re.escape(place)}: \S+ \w*seconds"):
        resolve_variables(OPTIONS, {name: value}, lambda text: text)
    assert name in resolve_variables(OPTIONS, {name: value, "ha_accept": [name]}, lambda text: text)
