# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets Apache load its files, and waits until it serves with them."""

from __future__ import annotations

import glob
import re

from .....host import systemd
from .....host.process import HostError, Run, poll
from ...config.mod_jk.parser import ParsedBalancer
from ...config.mod_jk.types import Layout
from ...read import status
from .sandbox import find_log_errors


def read_pid(run: Run, layout: Layout) -> int:
    """Return the id of Apache's main process, or 0."""
    unit = systemd.read_unit(run, layout["service_name"], "ActiveState", "MainPID")
    return systemd.get_main_pid(unit) if systemd.is_running(unit) else 0


def load_files(run: Run, layout: Layout, verb: str, parsed: ParsedBalancer, *, revision: str, timeout_s: float) -> str:
    """Run systemctl, and wait until Apache has loaded the files of ``revision``, but no longer than it lives.

    Return '', or the errors in its logs. They may have secrets.
    """

    def has_loaded() -> bool:
        return not revision or status.read_revision(parsed.status_url) == revision

    try:
        systemd.systemctl(run, verb, layout["service_name"])
    except HostError:
        return _read_errors(run, layout, parsed)
    poll(lambda: has_loaded() or not read_pid(run, layout), bool, timeout_s, 0.1)
    # After a reload, a process with the former files may still answer one request.
    return "" if read_pid(run, layout) and poll(has_loaded, bool, 2, 0.1) else _read_errors(run, layout, parsed)


def _read_errors(run: Run, layout: Layout, parsed: ParsedBalancer) -> str:
    logs = [parsed.main.get("jklogfile"), *glob.glob(f"{layout['log_dir']}/error?log")]
    errors = find_log_errors(run(["tail", "--quiet", "--lines=4", *logs])[1])
    errors += re.findall(r".*AH\d+.*", systemd.read_journal(run, layout["service_name"], 12))
    return " | ".join(errors) or "no error in its logs"
