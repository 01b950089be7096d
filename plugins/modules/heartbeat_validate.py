#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module heartbeat_validate: compares a node with its new files, and says what the change takes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_validate
short_description: Compare a node with its new heartbeat configuration
version_added: 0.2.0
description:
  - Internal. M(steadfast.ha.cluster_validate) runs it for the role C(heartbeat).
  - Runs the check of C(hbctl check) on files that are not in place yet. Nothing has to be installed for that.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  config:
    description: The result of M(steadfast.ha.cluster_render) for this node.
    type: dict
    required: true
  runtime_dir:
    description: Directory of the daemon's control socket.
    type: path
    default: /run/heartbeat
notes:
  - Needs root. In check mode, services and programs need not be installed yet.
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.heartbeat_validate:
    config: "{{ __heartbeat_render.config }}"
"""

RETURN = r"""
validation:
  description: See C(Validation) in C(plugins/module_utils/systems/heartbeat/types.py).
  type: dict
  returned: success
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.daemon.control.client import send_request
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.validate import validate_node


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "config": {"type": "dict", "required": True},
            "runtime_dir": {"type": "path", "default": "/run/heartbeat"},
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    validation = validate_node(
        lambda command: module.run_command(list(command), expand_user_and_vars=False),
        lambda request: send_request(request, module.params["runtime_dir"]),
        module.params["config"],
        is_installed=not module.check_mode,
    )
    module.exit_json(changed=False, validation=validation)


if __name__ == "__main__":
    main()
