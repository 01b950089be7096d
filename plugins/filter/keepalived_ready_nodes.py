# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter keepalived_ready_nodes: which nodes could take over."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..module_utils.systems.keepalived.types import State

DOCUMENTATION = r"""
name: keepalived_ready_nodes
short_description: List the keepalived nodes that would serve if they got the addresses
version_added: 0.2.0
description:
  - Internal. Such a node runs, is not drained, has no problems, and its services listen as those of the master do.
author: the steadfast.ha authors (@steadfast-ha)
options:
  _input:
    description: The results of a loop over M(steadfast.ha.keepalived_info), with the name of each node in C(item).
    type: list
    elements: dict
    required: true
"""

EXAMPLES = r"""
ready: "{{ states.results | steadfast.ha.keepalived_ready_nodes }}"
"""

RETURN = r"""
_value:
  description: The names of these nodes.
  type: list
  elements: str
"""


def select_ready_nodes(results: Sequence[State]) -> list[str]:
    """Return the names of the nodes that are ready. A node that was not reached has no state."""
    from ..module_utils.systems.keepalived.health import list_ready_nodes

    return list_ready_nodes({str(result.get("item")): result for result in results if result.get("running")})


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[[Sequence[State]], list[str]]]:
        """Return name -> function."""
        return {"keepalived_ready_nodes": select_ready_nodes}
