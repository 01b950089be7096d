# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The path units through which a check without privileges has its service restarted."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ....host import systemd
from ....host.process import Run


class RestartUnits(NamedTuple):
    """Names of units, by what the role has to do with them."""

    #: not enabled, or not running
    missing: list[str]
    #: not installed, or not enabled
    disabled: list[str]
    masked: list[str]
    #: enabled for a check that the change removes
    obsolete: list[str]
    needs_reload: bool


def name_restart_units(services: Iterable[str]) -> list[str]:
    """Return the path units for these services."""
    return sorted({f"steadfast-keepalived-restart@{name.removesuffix('.service')}.path" for name in services})


def read_restart_units(run: Run, wanted: Sequence[str], old_text: str, new_text: str) -> RestartUnits:
    """Compare the node with the wanted units. The texts are those of keepalived.conf."""
    old, new = (name_restart_units(re.findall(r"/steadfast-check ([\w@.:-]+)", text)) for text in (old_text, new_text))
    removed = [name for name in old if name not in (*new, *wanted)]
    names = [*removed, *wanted, *(f"{name.removesuffix('.path')}.service" for name in wanted)]
    units = systemd.read_units(run, names, "ActiveState", "UnitFileState", "NeedDaemonReload")
    states = {name: units.get(name, {}).get("UnitFileState", "") for name in names}
    return RestartUnits(
        missing=[name for name in wanted if states[name] != "enabled" or units[name]["ActiveState"] != "active"],
        disabled=[name for name in wanted if states[name] in ("", "disabled")],
        masked=[name for name in wanted if states[name].startswith("masked")],
        obsolete=[name for name in removed if states[name] == "enabled"],
        needs_reload=any(unit.get("NeedDaemonReload") == "yes" for unit in units.values()),
    )
