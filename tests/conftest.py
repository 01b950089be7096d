# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What all tests share: one Hypothesis profile, the place of the project, and what Python has compiled."""

from __future__ import annotations

import gc
import os
from pathlib import Path

import hypothesis
import pytest

ROOT = Path(__file__).resolve().parents[1]

# What Ansible sends to run a module is a zip file, which Python compiles again each time: a third of the time of tests
# that start Ansible. The lab has the same trouble, and a remedy.
BYTECODE = ROOT / "build" / "bytecode"
BYTECODE.mkdir(parents=True, exist_ok=True)
os.environ["LAB_BYTECODE"] = str(BYTECODE)
inside = str(ROOT / "molecule" / "lab" / "inside")
os.environ["PYTHONPATH"] = os.pathsep.join(path for path in (inside, os.environ.get("PYTHONPATH")) if path)
os.environ["ANSIBLE_CALLBACK_PLUGINS"] = str(ROOT / "molecule" / "lab" / "callback")  # for steadfast_quick

# With thousands of tests in memory, each collection of garbage is slow. Collect less often.
gc.set_threshold(50_000)

# A property test must say the same thing on every machine: no wall-clock deadline, the same examples each time.
# To hunt with fresh ones: pytest --hypothesis-profile=hunt
hypothesis.settings.register_profile(
    "steady", deadline=None, derandomize=True, database=None, suppress_health_check=[hypothesis.HealthCheck.too_slow]
)
hypothesis.settings.register_profile("hunt", deadline=None, max_examples=2000)
hypothesis.settings.load_profile("steady")


class AtOnce:
    """Names a failed test when it has failed, and not only at the end, minutes later."""

    def __init__(self, config: pytest.Config) -> None:
        self._plugins = config.pluginmanager

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        reporter = self._plugins.get_plugin("terminalreporter")
        if report.failed and reporter:
            reporter.write_line(f"\nFAILED {report.nodeid}")


def pytest_configure(config: pytest.Config) -> None:
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(AtOnce(config))


@pytest.fixture(scope="session")
def project() -> Path:
    """The root of the checkout."""
    return ROOT
