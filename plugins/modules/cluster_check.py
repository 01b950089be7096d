#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_check: the tests of a pending change that are the same for all systems."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_check
short_description: Test a change on its node
version_added: 3.0.0
description:
  - Internal. M(steadfast.ha.cluster_render) runs it with the options that the change needs.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  host:
    description: The name of this node in the inventory.
    type: str
    required: true
  probes:
    description: Packets for the other members. See C(Probe) in C(plugins/module_utils/node/state_types.py).
    type: list
    elements: dict
    default: []
  installs_tool:
    description: Whether to check that only root can change the directory of the firewall tool.
    type: bool
    default: false
  units:
    description: The path of each unit from a user's template, and its new text. systemd tests those that differ.
    type: dict
    default: {}
  members:
    description: Read the machine for these. See C(MemberQuery) in C(plugins/module_utils/catalogue/machine.py).
    type: list
    elements: dict
  system:
    description: Name of the system.
    type: str
  footprint:
    description: Its directories are checked. See C(Footprint) in C(plugins/module_utils/uninstall/types.py).
    type: dict
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Test a unit
  steadfast.ha.cluster_check:
    host: web1
    units:
      /etc/systemd/system/web.service: "[Service]\nExecStart=/usr/sbin/nginx\n"
"""

RETURN = r"""
report:
  description: See C(CheckReport) in C(plugins/module_utils/node/validate.py).
  type: dict
  returned: success
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.node.validate import check_change


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "host": {"type": "str", "required": True},
            "probes": {"type": "list", "elements": "dict", "default": []},
            "installs_tool": {"type": "bool", "default": False},
            "units": {"type": "dict", "default": {}},
            "members": {"type": "list", "elements": "dict"},
            "system": {"type": "str"},
            "footprint": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    with module.work_as_root():
        module.exit_json(changed=False, report=check_change(module.run_command, module.params))


if __name__ == "__main__":
    main()
