#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module heartbeat_tools: cl_status, hb_standby and the other commands of Linux-HA heartbeat."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_tools
short_description: Install or remove the commands of Linux-HA heartbeat for this collection's daemon
version_added: 0.2.0
description:
  - Puts C(cl_status), C(hb_standby), the init script and the other commands at the paths of Debian's package
    C(heartbeat).
  - The package's own files are diverted to C(/usr/lib/heartbeat.distrib). They are used while the C daemon runs.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports the paths that would change.
    support: full
  diff_mode:
    description: Shows no differences.
    support: none
options:
  state:
    description:
      - V(absent) removes the commands and puts the package's files back.
      - V(auto) is V(present) on a node that has the package or these commands.
    type: str
    choices: [auto, present, absent]
    default: present
  program:
    description: Python and the file of the daemon.
    type: list
    elements: str
    default: [/usr/bin/python3, /usr/local/lib/steadfast/heartbeat.pyz]
  config_dir:
    description: Directory of C(ha.cf).
    type: path
    default: /etc/ha.d
  unit:
    description: The unit of the daemon. Without this file, the commands call the originals.
    type: path
    default: /etc/systemd/system/heartbeat.service
"""

EXAMPLES = r"""
- name: Put the tools of the C package back
  steadfast.ha.heartbeat_tools:
    state: absent
"""

RETURN = r"""
paths:
  description: The paths that were changed.
  type: list
  elements: str
  returned: success
  sample: [/usr/bin/cl_status]
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.tools import Tools


def main() -> None:
    """Run the module."""
    program = ["/usr/bin/python3", "/usr/local/lib/steadfast/heartbeat.pyz"]
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["auto", "present", "absent"], "default": "present"},
            "program": {"type": "list", "elements": "str", "default": program},
            "config_dir": {"type": "path", "default": "/etc/ha.d"},
            "unit": {"type": "path", "default": "/etc/systemd/system/heartbeat.service"},
        },
        supports_check_mode=True,
    )
    os.umask(0o022)  # every user may call cl_status
    try:
        tools = Tools(module.run_command, module.params)
        paths = tools.list_pending()
        if paths and not module.check_mode:
            tools.apply()
    except (OSError, HostError) as error:
        module.fail_json(msg=f"The tools of heartbeat could not be changed: {error}")
    else:
        module.exit_json(changed=bool(paths), paths=paths)


if __name__ == "__main__":
    main()
