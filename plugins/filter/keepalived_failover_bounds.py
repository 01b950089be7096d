# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter keepalived_failover_bounds: how long a failover takes at most."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from ansible.errors import AnsibleFilterError

if TYPE_CHECKING:
    from ..module_utils.pipeline.types import Variables
    from ..module_utils.systems.keepalived.config.timing import Bounds

DOCUMENTATION = r"""
name: keepalived_failover_bounds
short_description: Compute how long a failover of keepalived takes at most
version_added: 1.0.0
description:
  - Applies the timers of VRRP to C(keepalived_instances) and C(keepalived_scripts), and adds 100 ms for the machines.
author: the steadfast.ha authors (@steadfast-ha)
positional: members
options:
  _input:
    description: The variables of one member.
    type: dict
    required: true
  members:
    description: The inventory names of all members.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
bounds: "{{ hostvars[groups.keepalived[0]] | steadfast.ha.keepalived_failover_bounds(groups.keepalived) }}"
"""

RETURN = r"""
_value:
  description: For each instance, C(silent_loss), C(clean_stop) and C(check_fault) in milliseconds.
  type: dict
"""


def get_failover_bounds(variables: Variables, members: Sequence[str]) -> dict[str, Bounds]:
    """Return instance -> bounds. Raises AnsibleFilterError."""
    from ..module_utils.pipeline.errors import ValidationError
    from ..module_utils.systems.keepalived.config.timing import compute_failover_bounds

    try:
        return compute_failover_bounds(variables, members)
    except (ValidationError, ValueError, KeyError) as error:
        raise AnsibleFilterError(f"keepalived_failover_bounds: {error}") from error


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[[Variables, Sequence[str]], dict[str, Bounds]]]:
        """Return name -> function."""
        return {"keepalived_failover_bounds": get_failover_bounds}
