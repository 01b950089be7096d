# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A process to freeze, and a state directory for each test."""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from module_utils.drill.fault import procfs
from module_utils.drill.fault.state_directory import StateDirectory

#: The last word of the victim's command line. It is unique, so that tests can run in parallel.
MARK = f"victim-of-{os.getpid()}"


@pytest.fixture
def state_dir(tmp_path: Path) -> StateDirectory:
    return StateDirectory(str(tmp_path / "notes"), "process")


@pytest.fixture
def victim() -> Iterator[dict[str, Any]]:
    """A process that does nothing, and can be found by its command line."""
    with subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)", MARK]) as process:
        # Before exec(2) it has its parent's command line.
        wait_until(lambda: MARK in procfs.read_command_line(process.pid), "the victim runs")
        identity = procfs.read_process(process.pid)
        assert identity
        yield identity
        process.kill()


def wait_until(condition: Callable[[], object], description: str) -> None:
    """Wait until a condition is true. The timeout only ends a test that has failed."""
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, description
        time.sleep(0.01)


@pytest.fixture
def wait() -> Callable[[Callable[[], object], str], None]:
    return wait_until
