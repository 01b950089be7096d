#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_plan: one plan for all hosts. The work is done by the action plugin of this name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
short_description: Draft or plan a whole cluster at once
version_added: 0.1.0
description:
  - Takes what the hosts of the play have registered as C(__SYSTEM_request), C(__SYSTEM_state) and C(__SYSTEM_trial),
    and gives it to a function of C(module_utils/SYSTEM). Changes nothing.
  - Needs all members in the play, and refuses C(serial) and C(strategy=free), under which it would see only some of
    them.
  - Does not fail when something is refused, since it runs once. It names the task file C(refused) of the role, in which
    every host fails.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
attributes:
  action:
    description: Runs on the controller. Use it with C(run_once).
    support: full
options:
  system:
    description: Name of the system, which is that of its role.
    type: str
    required: true
  step:
    description:
      - V(draft) writes the files of every node, by C(draft.py). The result may have secrets, and is not printed.
      - V(plan) prints the steps of the change in their order, by C(plan.py). With nothing to do, it prints who holds
        what. It also prints what C(health.py) finds wrong.
    type: str
    choices: [draft, plan]
    default: plan
seealso:
  - module: steadfast.ha.cluster_request
"""

EXAMPLES = r"""
- name: Plan the change of the group
  steadfast.ha.cluster_plan:
    system: keepalived
  register: __keepalived_plan
  run_once: true
"""

RETURN = r"""
drafts:
  description: Each node to what its trial module takes.
  type: dict
  returned: with step=draft
  sample: {}
steps:
  description: What is done, in this order.
  type: list
  elements: dict
  returned: with step=plan
  sample:
    - {node: web1, does: reload, why: web changes priority, clients: nothing}
tasks:
  description: Task files of the role that the nodes go through next. With O(step=plan), more values are for these.
  type: list
  elements: str
  returned: always
  sample: [in_turn, health]
msg:
  description: Why it is refused.
  type: str
  returned: when refused
  sample: No configuration was changed on any node.
"""
