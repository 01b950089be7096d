# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and stops probes from a command line, so that a test can run them in a network namespace.

Usage: ``probe_command.py BASE start SPEC.json``, ``… steady MILLISECONDS``, ``… stop`` or ``… remove``.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from module_utils.drill.probe.follow import Follower, Timeouts
from module_utils.drill.probe.run_directory import RunDirectory
from module_utils.drill.probe.spec import parse_run

if __name__ == "__main__":
    run = RunDirectory(sys.argv[1], "r")
    verb = sys.argv[2]
    if verb == "start":
        run.start(parse_run(json.loads(Path(sys.argv[3]).read_text())))
    elif verb == "steady":
        sys.exit(
            Follower(run.get_samples_path()).wait_until_steady(int(sys.argv[3]) * 1000, Timeouts(60), run.is_alive) or 0
        )
    else:
        {"stop": run.stop, "remove": run.remove}[verb]()
