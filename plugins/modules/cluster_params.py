#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_params."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_params
short_description: Check the variables of one host
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - Converts the role's variables to the types of its argument spec, and checks them. The result is not printed.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  members:
    description: The members, if the variables name none. Only for a check that changes nothing.
    type: list
    elements: str
    default: []
  extra:
    description: More input for the system's checks. The role node passes what the systems of the play need.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Check the variables
  steadfast.ha.cluster_params:
    system: keepalived
  register: __keepalived_params
"""

RETURN = r"""
params:
  description: The checked variables, without the role's prefix.
  type: dict
  returned: success
variables:
  description: The converted variables by their full names, as templates see them.
  type: dict
  returned: success
errors:
  description: Why the run cannot go on. M(steadfast.ha.cluster_plan) shows the errors of all hosts.
  type: list
  elements: str
  returned: always
"""
