#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module keepalived_step: compares a node with its new files, and says what the change takes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: keepalived_step
short_description: Compare a node with its new keepalived configuration
version_added: 1.0.0
description:
  - Internal. M(steadfast.ha.cluster_render) runs it for the role C(keepalived).
  - Gives the new file to C(keepalived --config-test), and parses it together with the files that it includes.
  - Before the node joins a virtual router, listens for other machines with the same id. It cannot hear their unicast.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  config:
    description: The result of M(steadfast.ha.cluster_render) for this node.
    type: dict
    required: true
notes:
  - Needs root. In check mode, checked services need not be installed yet.
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.keepalived_step:
    config: "{{ __cluster_files.config }}"
"""

RETURN = r"""
validation:
  description: See C(Validation) in C(plugins/module_utils/systems/keepalived/types.py).
  type: dict
  returned: success
"""


from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.keepalived.change.validate import validate_node


def main() -> None:
    """Run the module."""
    module = NodeModule(argument_spec={"config": {"type": "dict", "required": True}}, supports_check_mode=True)
    with module.work_as_root():
        validation = validate_node(module.run_command, module.params["config"], module.check_mode)
    module.exit_json(changed=False, validation=validation)


if __name__ == "__main__":
    main()
