#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_variables."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_variables
short_description: Check and convert the variables of a playbook that runs no role
version_added: 4.0.0
description:
  - Internal. It returns C(variables) in the types of their argument specs, or the reason for a refusal in C(error).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  roles:
    description: The roles whose variables the playbook reads.
    type: list
    elements: str
    required: true
  names:
    description: The variables to return, if they are set.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Check the variables
  steadfast.ha.cluster_variables:
    roles: [pacemaker]
    names: [maintenance, ha_node]
"""
