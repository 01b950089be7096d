#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_info: the state of a node's prerequisites."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_info
short_description: Read network, time, disks and kernel settings of a node
version_added: 0.1.0
description:
  - Reads the prerequisites that the roles have recorded in C(/etc/steadfast/node.json). Changes nothing.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  health_command:
    description: With it, the result says what the node has of the command C(steadfast-health).
    type: dict
  system:
    description:
      - The system that the run is going to change, or an empty text for the role node.
      - If this version cannot read the record of the node, the result has only the reasons, as C(refusals).
    type: str
    version_added: 4.0.0
  requested:
    description: More prerequisites to read, each with the names to look up, such as kernel settings.
    type: dict
    default: {}
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Read source and offset of the time
  steadfast.ha.node_info:
    requested: {time: []}
  register: node
"""

RETURN = r"""
record:
  description: What the role has done. See C(State) in C(plugins/module_utils/node/types.py) for the other keys.
  type: dict
  returned: success
  sample: {hostname: {before: {}, wanted: {name: web1}}}
time:
  description: The source of the time, and the seconds by which the clock is ahead of it.
  type: dict
  returned: if the time is requested or recorded
  sample: {source: 192.0.2.1, offset: 0.0002}
"""


from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.info.prerequisites import read_prerequisites


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "requested": {"type": "dict", "default": {}},
            "system": {"type": "str"},
            "health_command": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    with module.work_as_root():
        module.exit_json(changed=False, **read_prerequisites(module, module.params))


if __name__ == "__main__":
    main()
