#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_probe: tests whether the firewalls of the other members let this node in."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_probe
short_description: Test whether the firewalls of the other members let this node in
version_added: 3.0.0
description:
  - Internal. It runs if the firewall changes, or if that of another member may block the cluster.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  host:
    description: The name of this node in the inventory.
    type: str
    required: true
  probes:
    description: The packets to send. See C(Probe) in C(plugins/module_utils/node/firewall_types.py).
    type: list
    elements: dict
    default: []
  installs_tool:
    description: Whether to check that only root can change the directory of the firewall tool.
    type: bool
    default: false
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Send the probes of this node
  steadfast.ha.node_probe:
    host: web1
"""

RETURN = r"""
findings:
  description: The traffic that is blocked.
  type: list
  elements: dict
  returned: success
errors:
  description: Why the firewall tool must not be installed.
  type: list
  elements: str
  returned: success
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.node.validate import check_tool_directory, send_probes
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import NEEDS_ROOT


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "host": {"type": "str", "required": True},
            "probes": {"type": "list", "elements": "dict", "default": []},
            "installs_tool": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    module.exit_json(
        changed=False,
        findings=send_probes(module.params["host"], module.params["probes"]),
        errors=check_tool_directory() if module.params["installs_tool"] else [],
    )


if __name__ == "__main__":
    main()
