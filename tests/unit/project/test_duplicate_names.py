# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Duplicate names are refused in every list of every role's argument spec."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import role_docs
from module_utils.pipeline.errors import check_unique_names

SPECS = sorted(Path(__file__).resolve().parents[3].glob("roles/*/meta/argument_specs.yml"))


def lists_with_names(options: dict[str, Any], second: str) -> Iterator[tuple[str, Any]]:
    """For each list with names at any depth: the option, and a value in which that list has 'shop' and ``second``."""
    for key, option in options.items():
        is_list = option.get("type") == "list"
        inner = option.get("options", {})
        if is_list and "name" in inner and not key.endswith("firewall_openings"):
            yield key, [{"name": "shop"}, {"name": second}]
        for inner_key, value in lists_with_names(inner, second):
            yield key, [{inner_key: value}] if is_list else {inner_key: value}


@pytest.mark.parametrize("second", ["shop", "cart"])
def test_a_name_is_refused_exactly_when_it_is_there_twice(second: str) -> None:
    specs = [role_docs.read_entry_points(path.parents[1])["main"] for path in SPECS]
    cases = [case for spec in specs for case in lists_with_names(spec["options"], second)]
    refused = [case for case in cases if "shop is listed twice" in str(check_unique_names(*case))]
    assert cases
    assert refused == (cases if second == "shop" else [])


def test_one_agent_may_run_twice_in_a_group() -> None:
    services = [{"name": "Filesystem", "args": [disk]} for disk in ("/dev/sdb", "/dev/sdc")]
    assert check_unique_names("heartbeat_vip_groups", [{"services": services}]) == []
