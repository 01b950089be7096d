# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user of the checks may have only those services restarted that keepalived.conf checks."""

from __future__ import annotations

from unittest.mock import Mock

from module_utils.systems.keepalived.config.restart_units import name_restart_units, read_restart_units

STATES = {"kept": "enabled", "masked": "masked", "new": "disabled", "own": "enabled", "removed": "enabled"}


def format_checks(*services: str) -> str:
    return "\n".join(f'script "/usr/libexec/steadfast-check {name}.service"' for name in services)


def test_units_are_sorted_by_what_the_role_has_to_do() -> None:
    kept, masked, new, _own, removed = names = name_restart_units(STATES)
    shown = [f"Id={name}\nActiveState=active\nUnitFileState={state}" for name, state in zip(names, STATES.values())]
    run = Mock(return_value=(0, "\n\n".join(shown), ""))
    units = read_restart_units(run, [kept, masked, new], format_checks(*STATES), format_checks("kept", "own"))
    assert (units.missing, units.disabled, units.masked, units.obsolete) == ([masked, new], [new], [masked], [removed])
