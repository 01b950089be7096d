# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisite needrestart: it leaves the units of a cluster alone, unless the role maintain has drained the node.

On Ubuntu 24.04 it restarts, after each run of apt and without a question, each service that uses a replaced library.
"""

from __future__ import annotations

import re
from typing import Optional

from ..blocks import format_own_file
from ..change import Change
from ..layout import NEEDRESTART
from ..types import NeedrestartWanted, State

_UNIT = re.compile(r"[\w@.*\\-]+")


def parse_unit(service: object) -> Optional[str]:
    """Return the unit of an entry in the needs of a system; None for an agent or a script. It may have a ``*``."""
    name = str(service.get("name", "") if isinstance(service, dict) else service).removeprefix("systemd:")
    return f"{name.removesuffix('.service')}.service" if _UNIT.fullmatch(name) else None


def format_config(units: list[str]) -> str:
    """Return the file for needrestart, which is in Perl."""
    patterns = [re.sub(r"[^\w*]", lambda match: f"\\{match[0]}", unit).replace("*", ".*") for unit in units]
    return format_own_file(
        [
            "# A cluster runs these units. The playbook steadfast.ha.maintain restarts them, one node at a time.",
            "my @units = (",
            *(f"    qr(^{pattern}$)," for pattern in patterns),
            ");",
            "# Pacemaker marks the units that it has started.",
            'for (glob "/run/systemd/system/*.d/50-pacemaker.conf") {',
            r"    push @units, qr(^\Q$1\E$) if m{([^/]+)\.d/50-pacemaker};",
            "}",
            "my $is_drained = $ENV{STEADFAST_IS_DRAINED} ? 1 : 0;",
            "$nrconf{override_rc}{$_} = $is_drained for @units;",
            "# That playbook restarts nothing else.",
            "$nrconf{defno} = 1 if $is_drained;",
        ]
    )


def plan_needrestart(wanted: NeedrestartWanted, _state: State) -> Change:
    """Write the file, or remove it."""
    if not wanted:
        return Change("remove the exceptions for needrestart", files={NEEDRESTART: ""})
    action = "keep needrestart from restarting the cluster"
    return Change(action, files={NEEDRESTART: format_config(wanted["units"])})
