# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter heartbeat_override: applies ``heartbeat_directives`` to the text of ha.cf."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Optional, Union

DOCUMENTATION = r"""
name: heartbeat_override
short_description: Replace or add directives in the text of ha.cf
version_added: 1.0.0
description:
  - The lines of a directive that O(directives) names are replaced where the first of them stands.
    The other directives are added at the end.
author: the steadfast.ha authors (@steadfast-ha)
positional: directives
options:
  _input:
    description: The text of ha.cf.
    type: str
    required: true
  directives:
    description: Each directive to its value, or to a list of values for several lines. An empty value removes it.
    type: dict
    required: true
"""

EXAMPLES = r"""
ha_cf: "{{ 'deadtime 5' | steadfast.ha.heartbeat_override({'deadtime': 3, 'bcast': ['eth0', 'eth1']}) }}"
"""

RETURN = r"""
_value:
  description: The changed text.
  type: str
"""


#: directive -> its value, or one value for each line
Directives = Mapping[str, Optional[Union[str, float, bool, list[str]]]]


def override_directives(text: str, directives: Directives) -> str:
    """Return the text with these directives in place of its own."""
    pending = dict(directives)
    lines = []
    for line in text.splitlines():
        name = line.partition(" ")[0]
        lines += _format_lines(name, pending.pop(name, None)) if name in directives else [line]
    for name, value in pending.items():
        lines += _format_lines(name, value)
    return "".join(f"{line}\n" for line in lines).lstrip("\n")


def _format_lines(name: str, value: object) -> list[str]:
    if isinstance(value, list):
        return [line for entry in value for line in _format_lines(name, entry)]
    if isinstance(value, bool):
        return [f"{name} {'on' if value else 'off'}"]
    return [] if value in (None, "") else [f"{name} {value}"]


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[[str, Directives], str]]:
        """Return name -> function."""
        return {"heartbeat_override": override_directives}
