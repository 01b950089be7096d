# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pytest plugin that adds each test with the mark ``logged`` to the log of results."""

from __future__ import annotations

import pytest
from results import add_result, find_commit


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
            add_result(self._commit, report.nodeid, "failed", seconds, **details)
        elif any(step.when == "call" and step.passed for step in self._reports):
            add_result(self._commit, report.nodeid, "passed", seconds, **details)


def pytest_report_collectionfinish(config: pytest.Config, items: list[pytest.Item]) -> list[str]:
    """Begin to log, or say why not."""
    if not any(item.get_closest_marker("logged") for item in items):
        return []
    commit = find_commit()
    if commit is None:
        return ["The checkout has changes that are not committed, so the results are not logged."]
    config.pluginmanager.register(ResultLogger(commit))
    return []
