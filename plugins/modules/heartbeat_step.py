#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module heartbeat_step: the steps of the role heartbeat that run on a node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_step
short_description: Run a step of the role heartbeat on a node
version_added: 1.0.0
description:
  - Internal. The role C(heartbeat) uses it.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports what would change.
    support: full
  diff_mode:
    description: The plan shows the differences.
    support: none
options:
  step:
    description:
      - V(tools) installs or removes C(cl_status) and the other commands of Linux-HA.
      - V(hbctl) runs a command of C(hbctl).
    type: str
    choices: [tools, hbctl]
    required: true
  config:
    description: For V(tools), the key C(tools) of the rendered files. For V(hbctl), C(argv).
    type: dict
    required: true
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Install the commands of Linux-HA
  steadfast.ha.heartbeat_step:
    step: tools
    config: "{{ __cluster_files.config.tools }}"
"""

RETURN = r"""
paths:
  description: The commands that were installed or removed.
  type: list
  elements: str
  returned: for the step tools
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError, run_checked
from ansible_collections.steadfast.ha.plugins.module_utils.systems.heartbeat.change.tools import Tools


def _change_linux_ha_tools(module: NodeModule) -> None:
    os.umask(0o022)  # every user may call cl_status
    try:
        tools = Tools(module.run_command, module.params["config"])
        paths = tools.list_pending()
        if paths and not module.check_mode:
            tools.apply()
    except (OSError, HostError) as error:
        module.fail_json(msg=f"The tools of heartbeat could not be changed: {error}")
    else:
        module.exit_json(changed=bool(paths), paths=paths)


def _run_hbctl(module: NodeModule) -> None:
    try:
        if not module.check_mode:
            run_checked(module.run_command, module.params["config"]["argv"])
    except HostError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True)


_STEPS = {"hbctl": _run_hbctl, "tools": _change_linux_ha_tools}


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": list(_STEPS), "required": True},
            "config": {"type": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    with module.work_as_root():
        _STEPS[module.params["step"]](module)


if __name__ == "__main__":
    main()
