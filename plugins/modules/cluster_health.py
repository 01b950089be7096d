#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_health."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_health
short_description: Judge the health of a whole cluster
version_added: 0.1.0
description:
  - Applies the rules in the C(health.py) of a system to the states of its nodes. Roles and drills use it.
  - Does not fail when the cluster is not healthy. See RV(verdict).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  baseline:
    description: The health before the run, from the plan. If no error is new, the verdict is V(inherited).
    type: dict
    version_added: 2.0.0
  state:
    description:
      - The state of this node, to judge the cluster as it alone sees it.
      - Without it, the states that the hosts of the play have registered as C(__cluster_state).
    type: dict
  last:
    description: The last result of this task, to count the tries.
    type: dict
    default: {}
  strict:
    description: Whether to fail for a service that could not be asked, and for variables that no run has applied.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Check the health of the whole cluster
  steadfast.ha.cluster_health:
    system: keepalived
"""

RETURN = r"""
notes: {description: The warnings., type: list, elements: str, returned: if the cluster is healthy}
verdict:
  description: V(healthy), V(unhealthy), or V(again) if an address may just be moving. Read the states again then.
  type: str
  returned: always
  sample: healthy
msg:
  description: Who holds what, or what is wrong.
  type: str
  returned: always
  sample: web1 holds 192.0.2.10; web2 is ready to take over.
"""
