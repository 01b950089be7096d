# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the runs of probes keep their files on a client host."""

from __future__ import annotations

import os


def get_default_base() -> str:
    """Return the directory for the runs of this user. It survives a reboot."""
    if os.geteuid() == 0:
        return "/var/lib/steadfast-drill"
    return f"/var/tmp/steadfast-drill-{os.geteuid()}"  # noqa: S108 - RunDirectory checks its owner
