#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_plan: the plan of the role node. The work is done by the action plugin of this name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_plan
short_description: Plan or judge the chores of all nodes
version_added: 0.1.0
description:
  - Runs once, on the controller. It does not fail; the next task does, with RV(msg).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  step:
    description:
      - V(plan) prints the plan, V(again) does not. Both read C(__node_request) of all hosts.
      - V(verify) objects to every problem, V(health) to those that stop a run. Both read C(__node_state).
    type: str
    choices: [plan, again, health, verify]
    default: plan
"""

EXAMPLES = r"""
- name: Plan the chores of all nodes
  steadfast.ha.node_plan:
  register: __node_plan
  run_once: true
"""

RETURN = r"""
msg:
  description: Why the run has to stop. Empty if it can go on.
  type: str
  returned: always
tasks:
  description: The task files to run.
  type: list
  elements: str
  returned: for a plan
nodes:
  description: The changes of each host, as M(steadfast.ha.node_chore) takes them.
  type: dict
  returned: for a plan that is not refused
systems:
  description: The path of a task file that checks the variables of the systems.
  type: str
  returned: for a plan that is not refused
"""
