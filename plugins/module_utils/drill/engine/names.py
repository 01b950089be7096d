# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Units, interfaces and directories that the user names. A typing error in one is found before the first fault."""

from __future__ import annotations

import shlex
from collections.abc import Iterable

from ..fault.types import FaultOptions
from .types import NodeFacts

#: the name of the command in the outputs of a node
OUTPUT = "missing"
#: a kind of name -> a shell condition that is true if the node does not have it
_CONDITIONS = {
    "unit": '[ "$(systemctl show --property=LoadState --value -- {})" = not-found ]',
    "interface": "command -v ip >/dev/null && ! ip link show dev {} >/dev/null 2>&1",
    "directory": "[ ! -d {} ]",
}


def build_name_check(faults: Iterable[FaultOptions]) -> str:
    """Return a shell command that prints a line such as ``unit ngnix`` for each name that its node lacks, or ''."""
    return "\n".join(
        f"if {_CONDITIONS[kind].format(shlex.quote(name))}; then printf '%s %s\\n' {kind} {shlex.quote(name)}; fi"
        for kind, name in sorted({entry for options in faults for entry in _list_names(options)})
    )


def find_missing_names(options: FaultOptions, facts: NodeFacts) -> list[str]:
    """Return the lines of that command that concern one fault."""
    output = facts.get("outputs", {}).get(OUTPUT)
    lines = output["text"].splitlines() if output else []
    return [line for line in map(" ".join, _list_names(options)) if line in lines]


def _list_names(options: FaultOptions) -> list[tuple[str, str]]:
    interfaces = options.get("interfaces")
    names = [("unit", options.get("unit")), ("interface", options.get("interface")), ("directory", options.get("path"))]
    names += [("interface", name) for name in interfaces] if isinstance(interfaces, list) else []
    return [(kind, str(name)) for kind, name in names if name]
