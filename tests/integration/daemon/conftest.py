# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fresh cluster in network namespaces for each test."""

from __future__ import annotations

import sys
import tarfile
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from typing import TYPE_CHECKING

from netns import Cluster, usable

if TYPE_CHECKING:
    from collections.abc import Iterator


#: The daemon of the last version as it was released, for nodes that are not upgraded yet.
LAST_VERSION = Path(__file__).parent / "releases" / "heartbeat-0.1.0.tar.xz"


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    here = Path(__file__).parent
    for item in items:
        if here in item.path.parents:
            item.add_marker(pytest.mark.needs_root)


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    why_not = usable()
    if why_not:
        pytest.skip(why_not)
    instance = Cluster(tmp_path)
    yield instance
    instance.close()


@pytest.fixture
def last_version(tmp_path: Path) -> dict[str, str]:
    """The environment in which a node starts the daemon of the last version."""
    directory = tmp_path / "last-version" / "module_utils"
    with tarfile.open(LAST_VERSION) as archive:
        archive.extractall(directory)
    (directory / "heartbeat").rename(directory / "daemon")
    (directory / "daemon" / "__main__.py").rename(directory / "daemon" / "hbctl.py")
    return {"PYTHONPATH": str(directory.parent)}
