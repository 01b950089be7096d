# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The uninstall knows each copy of keys that the role makes."""

from __future__ import annotations

import re
from pathlib import PurePath

import pytest
from first_examples import SYSTEMS, make_facts, make_run
from module_utils.uninstall.types import Footprint
from pipeline_run import ROOT, collect_configs

DATA_DIR = "/var/lib/steadfast-redis"
DATE = "20270105T090015"
PAGES = "".join(path.read_text(encoding="utf-8") for path in ROOT.glob("docs/systems/redis*.md"))
#: Those that the pages name, so that a new kind of copy is tested, too.
COPIES = sorted(
    path.replace("DATE", DATE).replace("PORT", "7000").replace("*", f"192.0.2.11-7000-{DATE}-0a1b2c3d").rstrip("/")
    for path in re.findall(rf"`({DATA_DIR}/[^`/]+/[^`]+)`", PAGES)
)


@pytest.fixture(scope="module")
def footprint() -> Footprint:
    run = make_run("redis_cluster", make_facts("Debian 13"))
    cluster = run.render()
    host, config = next(iter(collect_configs(cluster).items()))
    variables = {key.removeprefix("redis_cluster_"): value for key, value in run._variables[host].items()}
    return SYSTEMS["redis_cluster"].describe_footprint(variables, cluster.nodes[host].params, config)


@pytest.mark.parametrize("path", [*COPIES, f"{DATA_DIR}/before-{DATE}/7000", f"{DATA_DIR}/7000.copy-{DATE}/dump.rdb"])
def test_a_copy_is_data_that_can_be_deleted(footprint: Footprint, path: str) -> None:
    assert any(map(PurePath(path).parent.match, footprint.data))
    assert any(map(PurePath(path).match, footprint.data_entries))


@pytest.mark.parametrize("name", ["7000.copy-mine", "7000.copy-2027-01-05", f"before-{DATE}-mine", "discarded.old"])
def test_a_copy_of_an_operator_is_not_deleted(footprint: Footprint, name: str) -> None:
    assert not any(map(PurePath(DATA_DIR, name).match, footprint.data))
