# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a dump of keepalived may be read again."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from module_utils.host.process import poll
from module_utils.systems.keepalived.read import current_dumps

JSON = "Printing VRRP as json for process(7) on signal\n"
DATA = "Printing VRRP data for process(7) on signal\n"
FAULT = "(web) Entering FAULT STATE\n"


@pytest.mark.parametrize(
    ("log", "names"),
    [
        (FAULT + JSON + DATA, ["keepalived.data", "keepalived.json"]),
        (JSON + FAULT + DATA, ["keepalived.data"]),
        (JSON + DATA + FAULT, []),
        ("", []),
    ],
)
def test_any_other_line_outdates_a_dump(log: str, names: list[str]) -> None:
    assert current_dumps.select_current(log) == names


@pytest.mark.parametrize("frozen", ["parent", "child"])
def test_no_dump_of_a_frozen_daemon_counts(frozen: str) -> None:
    script = "import os, time\nif not os.fork(): print(os.getpid(), flush=True)\nwhile True: time.sleep(0.05)"
    with subprocess.Popen([sys.executable, "-c", script], stdout=subprocess.PIPE, start_new_session=True) as daemon:
        assert daemon.stdout
        pid = {"child": int(daemon.stdout.readline()), "parent": daemon.pid}[frozen]
        try:
            assert current_dumps.list_current_dumps(lambda _command: (0, JSON, ""), "unit", daemon.pid)
            os.kill(pid, signal.SIGSTOP)
            poll(Path(f"/proc/{pid}/status").read_text, lambda status: "(stopped)" in status, 10, 0.01)
            with pytest.MonkeyPatch.context() as patch:
                patch.setattr(current_dumps, "_WAKE_TIMEOUT_S", 0.5)
                assert current_dumps.list_current_dumps(lambda _command: (0, JSON, ""), "unit", daemon.pid) == []
        finally:
            os.killpg(daemon.pid, signal.SIGKILL)
