#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_target."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_target
short_description: Fail if a playbook would reach no host
version_added: 2.0.0
description:
  - Internal. Each playbook of this collection begins with it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  patterns:
    description: The host patterns of the playbook.
    type: list
    elements: str
    required: true
  hosts:
    description: The hosts that they match.
    type: list
    elements: str
    required: true
  is_site:
    description: Whether the playbook works on all systems. Then C(target) is refused.
    type: bool
    default: false
  has_tags:
    description: Whether the playbook has the tags V(install), V(config) and V(verify).
    type: bool
    default: false
  is_single:
    description: Whether more than one pattern is refused.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Fail if a playbook would reach no host
  steadfast.ha.cluster_target:
    patterns: [keepalived]
    hosts: [web1, web2]
"""
