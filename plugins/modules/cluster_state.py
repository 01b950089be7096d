#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_state."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_state
short_description: Read the state of a node of any system
version_added: 0.1.0
description:
  - Runs the module C(SYSTEM_info) on the node, and returns all that it returns.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  wait:
    description: Seconds to wait until the node has no problems.
    type: float
    default: 0.0
  absent:
    description: Inventory names of members that are down on purpose. The default is C(SYSTEM_absent_members).
    type: list
    elements: str
  parts:
    description: The parts of the facts to read. A gate between two nodes needs only V(runtime).
    type: list
    elements: str
    default: [files, runtime, machine]
  expected:
    description: More arguments for C(SYSTEM_info).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Wait until this node is healthy
  steadfast.ha.cluster_state:
    system: keepalived
    wait: 30
"""

RETURN = r"""
problems:
  description: What is wrong with this node, one sentence each.
  type: list
  elements: str
  returned: always
  sample: []
"""
