# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup cluster_group: find the group of a host in a playbook."""

from __future__ import annotations

DOCUMENTATION = r"""
name: cluster_group
short_description: Find the group of a host in a playbook (internal)
version_added: 2.0.0
description:
  - If the inventory does not name the group, C(target) does. For the role C(mod_jk), C(balancers) does.
author: the steadfast.ha authors (@steadfast-ha)
options:
  _terms:
    description: The name of a role.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
keepalived_group: "{{ lookup('steadfast.ha.cluster_group', 'keepalived') }}"
"""

RETURN = r"""
_list:
  description: The name of the group.
  type: list
  elements: str
"""

from collections.abc import Sequence
from typing import Any

from ansible.plugins.lookup import LookupBase

from ..module_utils.pipeline.inventory.targets import choose_group
from ..plugin_utils.runtime.inventory import open_inventory


class LookupModule(LookupBase):
    """What Ansible looks for."""

    def run(self, terms: Sequence[str], variables: Any = None, **_options: object) -> list[str]:
        """See RETURN."""
        target = self._templar.template(variables.get("balancers" if terms[0] == "mod_jk" else "target") or "")
        host = str(variables.get("inventory_hostname", ""))
        return [choose_group(open_inventory(variables), terms[0], host, str(target))]
