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
  - Internal. M(steadfast.ha.cluster_validate) runs it for the role C(keepalived).
  - Gives the new file to C(keepalived --config-test), and parses it together with the files that it includes.
  - Before the node joins a virtual router, listens for other machines with the same id. It cannot hear their unicast.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  config:
    description: The result of M(steadfast.ha.cluster_render) for this node.
    type: dict
    required: true
  earlier:
    description: The validation for an earlier plan of this play. The node does not listen again for its ids.
    type: dict
    default: {}
  packages:
    description: Arguments of M(steadfast.ha.cluster_packages). A node without keepalived checks them while it listens.
    type: list
    elements: dict
    default: []
  endpoints:
    description: As for M(steadfast.ha.cluster_client). The node asks them meanwhile.
    type: list
    elements: dict
    default: []
notes:
  - Needs root. In check mode, checked services need not be installed yet.
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.keepalived_step:
    config: "{{ __keepalived_render.config }}"
"""

RETURN = r"""
validation:
  description: See C(Validation) in C(plugins/module_utils/systems/keepalived/types.py).
  type: dict
  returned: success
answers:
  description: The answer of each of O(endpoints).
  type: list
  elements: dict
  returned: success
availabilities:
  description: The answer for each of O(packages). Empty if keepalived is installed.
  type: list
  elements: dict
  returned: success
"""

import os
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.availability import check_missing, find_manager
from ansible_collections.steadfast.ha.plugins.module_utils.host.client import ask_services
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.systems.keepalived.validate import validate_node


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "config": {"type": "dict", "required": True},
            "earlier": {"type": "dict", "default": {}},
            "packages": {"type": "list", "elements": "dict", "default": []},
            "endpoints": {"type": "list", "elements": "dict", "default": []},
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        result: tuple[int, str, str] = module.run_command(list(command), expand_user_and_vars=False)
        return result

    config = module.params["config"]
    requests = [] if os.path.exists(config["binary"]) else module.params["packages"]
    try:
        with ThreadPoolExecutor(1) as pool:
            asking = pool.submit(ask_services, module.params["endpoints"])
            checks = [
                pool.submit(check_missing, run, find_manager(run), request, is_check_mode=module.check_mode)
                for request in requests
            ]
            validation = validate_node(run, config, module.check_mode, module.params["earlier"] or None)
        availabilities = [check.result()[1] for check in checks]
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, validation=validation, availabilities=availabilities, answers=asking.result())


if __name__ == "__main__":
    main()
