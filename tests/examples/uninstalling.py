# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of the uninstall share."""

from __future__ import annotations

from collections.abc import Mapping

from steadfast_changes import Snapshot, find_leftovers
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb

#: example -> the services of its cluster. They stay off, as the plan warns; see docs/systems/uninstall.md.
STOPPED_UNITS = {"heartbeat": ["nginx.service"], "pacemaker": ["nginx.service"]}


def uninstall(example: UserExample, **variables: object) -> str:
    """Uninstall, and check that a second run has nothing to do."""
    output = run_verb(example, "uninstall", ha_confirm=True, **variables)
    again = run_verb(example, "uninstall", **variables)
    assert has_changed(output), output[-3000:]
    assert not has_changed(again), again[-3000:]
    assert "Nothing is set up" in again, again[-3000:]
    return output


def check_machines(example: UserExample, before: Mapping[str, Snapshot]) -> None:
    """Fail unless the machines are as they were. All differences go into a file."""
    differences = [
        f"{node}: {change}"
        for node, after in example.read_machines().items()
        for change in find_leftovers(before[node], after, STOPPED_UNITS.get(example.name, ()))
    ]
    example.write_file("differences", "\n".join(differences))
    assert not differences, "\n".join(differences[:80])
