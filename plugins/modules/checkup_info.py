#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module checkup_info: finds the members of clusters on a host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: checkup_info
short_description: Find the members of clusters on a host
version_added: 1.0.0
description:
  - Internal. M(steadfast.ha.checkup_step) runs it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  systems:
    description: The systems to look for.
    type: list
    elements: str
    required: true
  salt:
    description: Random text. With it, hosts can show that their secrets are equal.
    type: str
    required: true
  export:
    description: Whether to add files and secrets, for an adoption.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Look for keepalived
  steadfast.ha.checkup_info:
    systems: [keepalived]
    salt: "{{ salt }}"
  no_log: true
"""

RETURN = r"""
survey:
  description: The machine, its members, and what could not be read.
  type: dict
  returned: success
"""

import os
import sys
import threading

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.checkup.readers import READERS
from ansible_collections.steadfast.ha.plugins.module_utils.checkup.survey import read_survey
from ansible_collections.steadfast.ha.plugins.module_utils.host.inspection import Inspector
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT

_HOST_LIMIT_S = 300


def give_up(module: NodeModule) -> None:
    """End the module from another thread. No signal would end a read of a file server that does not answer."""
    try:
        module.fail_json(msg=f"reading it took more than {_HOST_LIMIT_S} s. Look for a file system that hangs")
    finally:
        sys.stdout.flush()
        os._exit(1)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "systems": {"type": "list", "elements": "str", "required": True},
            "salt": {"type": "str", "required": True},
            "export": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    timer = threading.Timer(_HOST_LIMIT_S, give_up, [module])
    timer.daemon = True
    timer.start()
    node = Inspector.for_module(module.run_command, module.params["salt"])
    readers = {name: READERS[name] for name in module.params["systems"]}
    module.exit_json(changed=False, survey=read_survey(node, readers, has_exports=module.params["export"]))


if __name__ == "__main__":
    main()
