#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin node_health."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_health
short_description: Judge the prerequisites of all nodes
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - Reads the states that the hosts have registered as C(__node_state). It does not fail, because it runs once.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  strict:
    description: Whether every problem is an error. Otherwise only those are that keep a cluster from being built.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Check the prerequisites of all nodes
  steadfast.ha.node_health:
    system: node
  register: __node_health
  run_once: true
"""

RETURN = r"""
error:
  description: What is wrong. Empty if nothing is.
  type: str
  returned: always
"""
