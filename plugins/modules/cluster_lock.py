#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_lock."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_lock
short_description: Take the lock of a system on one member
version_added: 2.0.0
description:
  - Internal. The run holds it until the role has ended or failed.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  system:
    description: Name of the system, which is that of its role. Without it, the task checks that no lock is lost.
    type: str
  hosts:
    description: All members, for the message.
    type: list
    elements: str
    default: []
  error:
    description: The refusal of an earlier member. With it, the lock is not taken.
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Take the lock of a system on one member
  steadfast.ha.cluster_lock:
    system: keepalived
    hosts: [web1, web2]
  delegate_to: web1
"""
