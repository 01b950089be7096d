# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds a node that a version before 2.0.0 has set up. No other code knows the state of such a node."""

from __future__ import annotations

import os

from ..host.process import HostError
from ..programs.stored import NewerFormatError
from . import record
from .types import Footprint


def check_version(system: str, footprint: Footprint) -> list[str]:
    """Return why a role must not change this node. The role node has the system '', and an empty footprint."""
    try:
        if not os.path.isdir(record.RECORD_DIR) and record.has_role_files(footprint):
            return [
                f"{system} has files of the role, but {record.RECORD_DIR} is missing. So a version of steadfast.ha "
                "before 1.0.0 has set it up. Uninstall it with its own version first, or upgrade it with 2.0.0. "
                f"If you have only lost that directory, run on this node: mkdir -m 700 {record.RECORD_DIR}"
            ]
        entries = record.read_record().systems
    except NewerFormatError as error:
        return [str(error)]
    except (HostError, OSError):
        # The step that needs the record reports this. A verb such as drain works without it.
        return []
    # All versions record qnetd in the same way.
    names = entries.keys() - {"qnetd"}
    old_names = {name for name in names if _is_from_1_0_0(entries[name].footprint)}
    # A node keeps the entry of a cluster that it has left. That does not stop the systems that 2.0.0 has upgraded.
    if old_names and (system in old_names or old_names == names):
        return [
            f"steadfast.ha 1.0.0 has set up {', '.join(sorted(old_names))} on this node, and this version cannot "
            "take that over. Uninstall it with its own version first, or upgrade it with 2.0.0"
        ]
    return []


def _is_from_1_0_0(footprint: Footprint) -> bool:
    """Since 2.0.0, each run fills one of two new keys. Only an adopted Pacemaker does not, and it has no units.

    That the keys are there proves nothing: a run for one system adds them, empty, to the entries of all others.
    """
    return bool(footprint.units) and not (footprint.needs or footprint.idle_units)
