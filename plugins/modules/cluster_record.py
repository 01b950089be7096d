#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_record. It is not a step of cluster_uninstall, which needs seven times as much code on the node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_record
short_description: Record what a node has before a system changes it
version_added: 1.0.0
description:
  - Internal. The record is in C(/var/lib/steadfast-uninstall), for M(steadfast.ha.cluster_uninstall).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Records nothing in check mode.
    support: full
  diff_mode:
    description: Shows no differences.
    support: none
options:
  system:
    description: Name of the system.
    type: str
    required: true
  footprint:
    description: See C(Footprint) in C(plugins/module_utils/uninstall/types.py).
    type: dict
    required: true
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Record what the node has now
  steadfast.ha.cluster_record:
    system: qnetd
    footprint: {packages: [corosync-qnetd]}
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall.record import record_system
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall.types import Footprint


def main() -> None:
    """Run the module."""
    spec = {"system": {"type": "str", "required": True}, "footprint": {"type": "dict", "required": True}}
    module = NodeModule(argument_spec=spec, supports_check_mode=True)
    os.umask(0o022)
    with module.work_as_root(". Correct that, then run this again."):
        if not module.check_mode:
            record_system(module.run_in_english, module.params["system"], Footprint(**module.params["footprint"]))
            code_cache.create_directory()
    # Otherwise a node that the plan leaves alone would count as changed.
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
