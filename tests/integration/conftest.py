# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which integration tests may run side by side: a cluster of daemons is alone in its namespaces, the rest share."""

from __future__ import annotations

from typing import TYPE_CHECKING

from xdist.scheduler import LoadScopeScheduling

if TYPE_CHECKING:
    import pytest
    from xdist.remote import Producer


class ByDirectory(LoadScopeScheduling):
    """Tests of one directory share machines, ports or processors: one worker has them all. Those of `daemon` don't."""

    def _split_scope(self, nodeid: str) -> str:
        folder = nodeid.removeprefix("tests/integration/").split("/")[0]
        return nodeid if folder == "daemon" else folder


def pytest_xdist_make_scheduler(config: pytest.Config, log: Producer) -> ByDirectory:
    """Only asked when tests run on several workers."""
    return ByDirectory(config, log)
