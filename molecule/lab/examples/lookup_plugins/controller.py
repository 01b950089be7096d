# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lookup controller: the process that runs a task, for ``who_runs.yml``."""

from __future__ import annotations

import sys
from pathlib import Path

from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):
    """Takes no arguments."""

    def run(self, terms: object, variables: object = None, **_options: object) -> list[object]:
        """Return the status of this process, and the files of all other Python code that it has loaded."""
        files = {str(getattr(module, "__file__", "")) for module in list(sys.modules.values())}
        return [{"status": Path("/proc/self/status").read_text(encoding="utf-8"), "files": sorted(files - {__file__})}]
