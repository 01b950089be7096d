#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_machine: reads a machine for members that it does not have yet."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_machine
short_description: Read what the rules need to know of a machine
version_added: 2.0.0
description:
  - Internal. M(steadfast.ha.cluster_render) runs it, to learn what names and ports of the new files mean on the node.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  members:
    description: See C(MemberQuery) in C(plugins/module_utils/catalogue/machine.py).
    type: list
    elements: dict
    required: true
notes:
  - Needs root, since it reads the firewall.
"""

EXAMPLES = r"""
- name: Read the machine alone
  steadfast.ha.cluster_machine:
    members: []
"""

RETURN = r"""
machine:
  description: See C(Machine) in C(plugins/module_utils/catalogue/facts.py).
  type: dict
  returned: success
"""

from ansible_collections.steadfast.ha.plugins.module_utils.catalogue.machine import read_machine
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Node
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError


def main() -> None:
    """Run the module."""
    spec = {"members": {"type": "list", "elements": "dict", "required": True}}
    module = NodeModule(argument_spec=spec, supports_check_mode=True)
    try:
        machine = read_machine(Node.for_module(module.run_command), module.params["members"])
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, machine=machine)


if __name__ == "__main__":
    main()
