#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_info: the state of a node's chores."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_info
short_description: Read network, time, disks and kernel settings of a node
version_added: 0.1.0
description:
  - Reads the chores that the role node has recorded in C(/etc/steadfast/node.json). Changes nothing.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  asked:
    description: More chores to read, each with the names to look up, such as kernel settings.
    type: dict
    default: {}
  wait:
    description: Seconds to wait until there are no problems.
    type: float
    default: 0
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Read source and offset of the time
  steadfast.ha.node_info:
    asked: {time: []}
  register: node
"""

RETURN = r"""
state:
  description: The record, files and units of the chores, and one entry for each chore that was read.
  type: dict
  returned: success
  sample: {os_family: Debian, time: {source: 192.0.2.1, offset: 0.0002}}
problems:
  description: What is wrong with the recorded chores, one sentence each.
  type: list
  elements: str
  returned: success
  sample: [eth2 has no carrier. Check its cable]
"""

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.common.waiting import until_healthy
from ansible_collections.steadfast.ha.plugins.module_utils.node import apply, health, state


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={"asked": {"type": "dict", "default": {}}, "wait": {"type": "float", "default": 0}},
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)

    def read() -> dict[str, Any]:
        found = state.read(
            lambda command: module.run_command([*state.ENV, *command], expand_user_and_vars=False),
            module.params["asked"],
        )
        return {"state": found, "problems": health.problems(found)}

    try:
        module.exit_json(changed=False, **until_healthy(read, module.params["wait"], 1))
    except (apply.Failed, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
