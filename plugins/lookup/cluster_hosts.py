# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup cluster_hosts: find the hosts of a playbook."""

from __future__ import annotations

DOCUMENTATION = r"""
name: cluster_hosts
short_description: Find the hosts of a playbook (internal)
version_added: 2.0.0
description:
  - It reads the variables C(target), C(balancers) and C(ha_node).
author: the steadfast.ha authors (@steadfast-ha)
options:
  _terms:
    description: The name of a system. In the playbooks C(site) and C(verify), also V(all).
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
hosts: "{{ query('steadfast.ha.cluster_hosts', 'keepalived') }}"
"""

RETURN = r"""
_list:
  description: Host patterns. Without C(target), one for each cluster of the inventory.
  type: list
  elements: str
"""

from collections.abc import Sequence
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ..module_utils.pipeline.inventory.targets import list_patterns, list_site_patterns
from ..plugin_utils.runtime.inventory import open_inventory


class LookupModule(LookupBase):
    """What Ansible looks for."""

    def run(self, terms: Sequence[str], variables: Any = None, **_options: object) -> list[str]:
        """See RETURN."""
        if layer := self._read(variables, "__site_layer"):
            return list_site_patterns(open_inventory(variables), terms[0], layer)
        try:
            node = self._read(variables, "ha_node")
        except AnsibleError:
            node = ""  # It may need the variables of a host. Then the role finds its cluster.
        target = self._read(variables, "target")
        return list_patterns(open_inventory(variables), terms[0], target, self._read(variables, "balancers"), node)

    def _read(self, variables: Any, name: str) -> str:
        value = self._templar.template(variables.get(name) or "")
        return ",".join(value) if isinstance(value, list) else str(value)
