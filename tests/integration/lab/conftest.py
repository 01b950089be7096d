# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small lab of real machines, up once for all tests of this directory."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from plugins.plugin_utils.lab import Lab, lifecycle
from plugins.plugin_utils.lab.identity import Identity, find_checkout_root

TOPOLOGY = """
lab: itest
nodes:
  node1: {groups: [pair]}
  node2: {groups: [pair]}
  client: {groups: [lab_clients], networks: [service]}
"""


@pytest.fixture(scope="session")
def running_topology(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    if os.geteuid() != 0:
        pytest.skip("machines and their networks need root")
    topology = tmp_path_factory.mktemp("lab") / "lab.yml"
    topology.write_text(TOPOLOGY, encoding="utf-8")
    release = os.environ.get("STEADFAST_RELEASE")
    lifecycle.up(find_checkout_root(), topology, release=release)
    yield topology
    lifecycle.down(Identity(find_checkout_root(), "itest"))


@pytest.fixture
def lab(running_topology: Path) -> Lab:
    """Return the lab with all faults healed."""
    return lifecycle.up(find_checkout_root(), running_topology, release=os.environ.get("STEADFAST_RELEASE"))
