# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter distribution_vars: the packages, repositories, paths and units of a role on one distribution."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..plugin_utils.variables.distributions import Facts, Value

DOCUMENTATION = r"""
name: distribution_vars
short_description: Read the variables of a role for a distribution
version_added: 1.0.0
author: the steadfast.ha authors (@steadfast-ha)
description:
  - Internal. Merges C(FAMILY.yml), C(FAMILY-MAJOR.yml), C(DISTRIBUTION.yml) and
    C(DISTRIBUTION-VERSION.yml) in C(vars/) of a role.
  - Unlike M(ansible.builtin.include_vars) it needs no task, so the role C(node) can read the defaults of
    a role that runs after it.
positional: role
options:
  _input:
    description: The facts of the node.
    type: dict
    required: true
  role:
    description: Name of a role of this collection.
    type: str
    required: true
"""

EXAMPLES = r"""
__pacemaker_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('pacemaker') }}"
"""

RETURN = r"""
_value:
  description: The variables, without the prefix of the role.
  type: dict
"""


def distribution_vars(facts: Facts, role: str) -> dict[str, Value]:
    """Return the variables of a role for the distribution that these facts describe."""
    from ..plugin_utils.variables.distributions import load_distribution  # Ansible loads all filter files together

    return load_distribution(role, facts)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[[Facts, str], dict[str, Value]]]:
        """Return each filter by its name."""
        return {"distribution_vars": distribution_vars}
