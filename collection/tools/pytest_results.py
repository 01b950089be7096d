# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pytest plugin that adds each test with the mark ``logged`` to the log of results."""

from __future__ import annotations

import os

import pytest
from gate import Gate
from results import add_result, find_commit, name_variant, read_results


class ResultLogger:
    """Adds one line for each test, when its teardown has ended."""

    def __init__(self, commit: str) -> None:
        self._commit = commit
        self._reports: list[pytest.TestReport] = []

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Take note of setup, call or teardown."""
        if report.when == "setup":
            self._reports = []
        self._reports.append(report)
        if report.when != "teardown" or "logged" not in report.keywords:
            return
        seconds = sum(step.duration for step in self._reports)
        details = {name: str(value) for name, value in report.user_properties}
        if any(step.failed for step in self._reports):
            add_result(self._commit, name_variant(report.nodeid), "failed", seconds, **details)
        elif any(step.when == "call" and step.passed for step in self._reports):
            add_result(self._commit, name_variant(report.nodeid), "passed", seconds, **details)


def pytest_report_collectionfinish(config: pytest.Config, items: list[pytest.Item]) -> list[str]:
    """Begin to log, or say why not."""
    if not any(item.get_closest_marker("logged") for item in items):
        return []
    commit = find_commit()
    if commit is None:
        return ["The checkout has changes that are not committed, so the results are not logged."]
    config.pluginmanager.register(ResultLogger(commit))
    return []


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add an option that leaves ``-k`` to the caller."""
    parser.addoption("--system", help="run only the tests whose id names this system")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Leave out the tests of other systems. For `make gate`, skip those whose pass in the log still counts."""
    if system := config.getoption("--system"):
        config.hook.pytest_deselected(items=[item for item in items if system not in item.nodeid.lower()])
        items[:] = [item for item in items if system in item.nodeid.lower()]
    logged = [item for item in items if item.get_closest_marker("logged")]
    if logged and os.environ.get("STEADFAST_RESUME"):
        gate = Gate(read_results())
        for item in logged:
            if gate.is_done(name_variant(item.nodeid), os.environ["STEADFAST_STAGE"]):
                item.add_marker(pytest.mark.skip(reason="has passed, and none of its files has changed since"))
