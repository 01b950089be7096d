#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_request: the first step of the role node. The work is done by the action plugin of this name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_request
short_description: Check the variables of the role node, and read the node
version_added: 0.1.0
description:
  - Does what M(steadfast.ha.cluster_request) does, adds what the systems of the play need, and runs
    M(steadfast.ha.node_info) for these chores.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  files:
    description: The firewall tool and its unit, each with C(path) and C(content).
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Check the variables, and read the state of the node
  steadfast.ha.node_request:
  register: __node_request # where node_plan looks for it
"""

RETURN = r"""
request:
  description: The variables, as plain data.
  type: dict
  returned: always
refusals:
  description: Why they cannot work, one sentence each.
  type: list
  elements: str
  returned: always
system_variables:
  description: For each system under C(roles), the variables that the play gives to it alone. Null if it does not
    run on this host.
  type: list
  elements: raw
  returned: when nothing is refused
state:
  description: See M(steadfast.ha.node_info).
  type: dict
  returned: when nothing is refused
"""
