# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_migration_plan. The action of this name does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_migration_plan
short_description: Decide the next step from heartbeat to Pacemaker, or back (internal)
version_added: 1.0.0
description:
  - Internal. The playbook C(heartbeat_to_pacemaker) uses it. It reads the reports in C(__migration_node).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  action:
    description: Runs on the controller.
    support: full
  check_mode:
    description: Changes nothing.
    support: full
options:
  goal:
    description: What the user asks for.
    type: str
    required: true
    choices: [build, switch, back, finish]
  members:
    description: All nodes of the cluster.
    type: list
    elements: str
    required: true
  absent:
    description: The members that are off for certain.
    type: list
    elements: str
    default: []
  last:
    description: The last RV(decision).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Decide the first step
  steadfast.ha.pacemaker_migration_plan:
    goal: back
    members: [db1, db2]
  run_once: true
"""

RETURN = r"""
decision:
  description: The next step and its nodes. After the last one, C(step) is V(end), and C(error) is empty or the reason.
  type: dict
  returned: always
"""
