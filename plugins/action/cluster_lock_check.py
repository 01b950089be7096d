# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_lock_check: find out whether this run has lost a lock. It runs once, so it never fails."""

from __future__ import annotations

from typing import Optional

from ansible.plugins.action import ActionBase

from ..plugin_utils.runtime.locks import find_lost_lock


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: object = None) -> dict[str, str]:
        """Return ``error``: why the run has to stop, or ''."""
        super().run(tmp, task_vars)
        return {"error": find_lost_lock()}
