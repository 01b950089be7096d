# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter that converts heartbeat's files: a thin wrapper around module_utils/daemon/migrate."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TypedDict

from ansible.errors import AnsibleFilterError


class Conversion(TypedDict):
    """The variables of the role pacemaker, as a file and as data, and what is left to do by hand."""

    text: str
    variables: Mapping[str, object]
    left: list[str]


def heartbeat_to_pacemaker(ha_cf: str, haresources: str, own_scripts: Sequence[str] = ()) -> Conversion:
    """Convert the texts of both files. ``own_scripts``: the names in resource.d. Raises AnsibleFilterError."""
    from ..module_utils.daemon.cli import migrate
    from ..module_utils.daemon.migrate import pacemaker

    conversion = pacemaker.convert_files(ha_cf, haresources, own_scripts)
    if not conversion.variables:
        raise AnsibleFilterError("; ".join(str(diagnostic) for diagnostic in conversion.diagnostics))
    return {
        "text": migrate.format_yaml(conversion, "pacemaker"),
        "variables": conversion.variables,
        "left": [result.format_line() for result in conversion.lines if result.needs_action],
    }


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., object]]:
        """Return name -> function."""
        return {"heartbeat_to_pacemaker": heartbeat_to_pacemaker}
