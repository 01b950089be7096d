# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the names of the variables that a run is given. A typo would leave a default in force."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ...module_utils.pipeline.errors import ErrorMessage, raise_errors
from ...module_utils.pipeline.types import Variables
from ...module_utils.pipeline.variables.near_misses import find_meant, split_name
from ...module_utils.pipeline.variables.options import Option
from .references import find_in_variables, find_referenced
from .resolve import load_entry_point

#: Each of them narrows a run. An empty or an unread one must not leave it as wide as it is.
SELECTORS = ("target", "ha_node", "ha_resource", "ha_system")


def load_shared_options() -> dict[str, Option]:
    """Return the variables that are the same for all systems and verbs."""
    return {**load_entry_point("cluster", "verb"), **load_entry_point("cluster", "shared")}


def check_names(
    task_vars: Variables, options: Mapping[str, Option], extra_names: Collection[str], accepted: Collection[str]
) -> list[str]:
    """Raise ValidationError for each near miss of a variable. Return the other unknown names with a prefix of the run.

    ``options`` are those of the roles that run. ``extra_names`` were given by -e. ``accepted`` is ``ha_accept``.
    """
    raise_errors(
        f"-e {name} is empty. Give it a value, or leave it out"
        for name in SELECTORS
        if name in extra_names and task_vars[name] in ("", None, [])
    )
    known = {**load_shared_options(), **options}
    unknown = [
        name for name in task_vars if not (name in known or name in accepted or name.startswith(("ansible_", "_")))
    ]
    near_misses = {}
    for name in unknown:
        meant = find_meant(name, known, is_extra=name in extra_names)
        if meant and (name in extra_names or not _is_beside_ours(name, meant[0], task_vars, known)):
            near_misses[name] = meant
    referenced = find_referenced(near_misses, task_vars) if near_misses else set()
    raise_errors(
        ErrorMessage(
            f"{'-e ' if name in extra_names else ''}{name} has no effect: did you mean {' or '.join(meant)}? "
            "If it is a variable of your own, add its name to ha_accept",
            "unknown-name",
        )
        for name, meant in near_misses.items()
        if name not in referenced
    )
    prefixes = {split_name(name).prefix for name in known} - {""}
    others = [name for name in unknown if split_name(name).prefix in prefixes and name not in referenced]
    return sorted(set(others) - find_in_variables(others, task_vars)) if others else []


def check_selectors(extra_names: Collection[str], unread: Sequence[str], subject: str) -> None:
    """Raise ValidationError if -e has a variable of ``unread``. ``subject`` is what runs, such as ``a drill``."""
    raise_errors(
        f"-e {name} has no effect: {subject} does not read it, and would do more than you ask for. Leave it out"
        for name in unread
        if name in extra_names
    )


def _is_beside_ours(name: str, meant: str, task_vars: Variables, known: Mapping[str, Option]) -> bool:
    """Return whether a name has a foreign prefix, and our variable is set, too. Then it is meant for another role."""
    is_set = meant in task_vars and task_vars[meant] != known[meant].get("default")
    return is_set and not split_name(name).prefix
