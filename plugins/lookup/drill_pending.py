# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup drill_pending: the loop of a task of the role drill."""

from __future__ import annotations

DOCUMENTATION = r"""
name: drill_pending
short_description: List what a drill has to do next (internal)
version_added: 1.0.0
description:
  - Internal to the role C(drill).
author: the steadfast.ha authors (@steadfast-ha)
options:
  _terms:
    description: A phase of M(steadfast.ha.drill_step), V(steps) or V(nodes).
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
hosts: "{{ query('steadfast.ha.drill_pending', 'heal') }}"
"""

RETURN = r"""
_list:
  description:
    - The hosts that have something to do in this phase; none if the drill is in another phase.
    - For V(steps), the title of each step that is left. For V(nodes), all nodes of the cluster.
  type: list
  elements: str
"""

from collections.abc import Sequence
from typing import Optional

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.drill.store import load_machine


class LookupModule(LookupBase):
    """What Ansible looks for."""

    def run(self, terms: Sequence[str], variables: Optional[object] = None, **_options: object) -> list[str]:
        """Return hosts or titles."""
        machine = load_machine()
        if terms[0] == "steps":
            return machine.titles_left
        if terms[0] == "nodes":
            return list(machine.settings.nodes)
        return machine.pending if machine.phase.value == terms[0] else []
