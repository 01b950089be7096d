# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus watches a first example: ``make monitoring-SYSTEM [TESTS="-k NAME"] [QUICK=1]``.

With ``STEADFAST_KEEP=1`` the machines stay, and the next run goes on with them.
"""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from steadfast_verbs import open_example

from tests.monitoring.cluster import MonitoredExample, read_page_blocks
from tests.monitoring.losses import LOSSES
from tests.monitoring.matrix_faults import list_lasting_cells


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    system = metafunc.config.getoption("--system")
    if not system:
        raise pytest.UsageError("tests/monitoring needs --system")
    if "loss" in metafunc.fixturenames:
        metafunc.parametrize("loss", LOSSES[system], ids=lambda loss: f"{system}-{loss.name}")
    elif "cell" in metafunc.fixturenames:
        cells = list_lasting_cells(system)
        metafunc.parametrize("cell", cells, ids=lambda cell: f"{system}-{cell.fault.name}-{cell.node}")
    else:
        only = metafunc.definition.get_closest_marker("only_for")
        if not only or system in only.args:
            metafunc.parametrize("system", [system])


@pytest.fixture(autouse=True)
def system() -> str:
    """Puts the system into the id of a test. ``--system`` leaves out the tests without it."""
    return ""


@pytest.fixture(scope="session")
def built_example(pytestconfig: pytest.Config) -> Iterator[MonitoredExample]:
    monitored = MonitoredExample(pytestconfig.getoption("--system"), "monitoring", read_page_blocks()[0])
    with open_example(monitored):
        yield monitored


@pytest.fixture(scope="module")
def watched_example(built_example: MonitoredExample) -> Iterator[MonitoredExample]:
    built_example.start_prometheus()
    yield built_example
    built_example.stop_prometheus()


@pytest.fixture
def example(watched_example: MonitoredExample) -> MonitoredExample:
    """The cluster with Prometheus, without an alert."""
    watched_example.wait_until_calm()
    return watched_example
