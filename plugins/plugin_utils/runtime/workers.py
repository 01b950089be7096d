# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Does once what each worker of Ansible would repeat.

Ansible starts a new worker for each host in each task. A worker inherits what the main process has loaded, and the
main process loads an action before the first worker of its task.
"""

from __future__ import annotations

import functools
import gc
import importlib
import os
from pathlib import Path

from ansible.plugins.loader import filter_loader, test_loader


@functools.cache
def prepare_workers() -> None:
    """Call this while an action is loaded."""
    # To search the inherited objects for garbage, a worker would copy all memory of the main process.
    os.register_at_fork(after_in_child=gc.freeze)
    for loader in (filter_loader, test_loader):
        list(loader.all())
    for path in Path(__file__).parents[2].glob("filter/*.py"):
        importlib.import_module(f"...filter.{path.stem}", __package__)
