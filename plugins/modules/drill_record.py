#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module drill_record: tells the command steadfast-health how a series of drills has ended."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_record
short_description: Note the result of a series of drills on a node
version_added: 4.0.0
description:
  - Internal. M(steadfast.ha.drill_step) runs it. It writes nothing on a node without the command C(steadfast-health).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: It does not run in check mode.
    support: none
  diff_mode:
    description: Shows no differences.
    support: none
options:
  systems:
    description: The systems of this node that were drilled.
    type: list
    elements: str
    required: true
  has_passed:
    description: Whether all drills have passed.
    type: bool
    required: true
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Note a series that has passed
  steadfast.ha.drill_record:
    systems: [keepalived]
    has_passed: true
"""

import os
import time

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.health.drills import add_drill
from ansible_collections.steadfast.ha.plugins.module_utils.health.settings import list_clusters
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "systems": {"type": "list", "elements": "str", "required": True},
            "has_passed": {"type": "bool", "required": True},
        }
    )
    os.umask(0o022)
    with module.work_as_root():
        systems = list(filter(list_clusters, module.params["systems"]))
        for system in systems:
            add_drill(system, int(time.time()), has_passed=module.params["has_passed"])
    module.exit_json(changed=bool(systems))


if __name__ == "__main__":
    main()
