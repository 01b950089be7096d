# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the units through which a node would start a service of the cluster by itself, so that it runs twice."""

from __future__ import annotations

from collections.abc import Sequence

from ....daemon.config.model import Group
from ....daemon.config.resolve import find_boot_unit
from ....daemon.config.this_machine import ThisMachine
from ....host import systemd
from ....host.process import Run


def find_boot_units(run: Run, config_dir: str, groups: Sequence[Group], more_units: Sequence[str] = ()) -> list[str]:
    """Return the enabled ones among the units of the services and ``more_units``, and their sockets, paths, timers."""
    machine = ThisMachine(config_dir)
    units = [find_boot_unit(service, machine, config_dir) for group in groups for service in group.services()]
    enabled = []
    for name in filter(None, dict.fromkeys([*more_units, *units])):
        enabled += [name] if systemd.starts_at_boot(run, name) else []
        enabled += systemd.list_boot_triggers(run, systemd.read_unit(run, name, "TriggeredBy"))
    return list(dict.fromkeys(enabled))
