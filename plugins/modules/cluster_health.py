#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_health."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_health
short_description: Judge the health of a cluster
version_added: 1.0.0
description:
  - Internal. It runs once, and does not fail.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  system:
    description: Outside of a role, the name of the system.
    type: str
  state:
    description: Outside of a role, what C(SYSTEM_info) has returned on this node.
    type: dict
"""

EXAMPLES = r"""
- name: Judge the health of a cluster
  steadfast.ha.cluster_health:
"""
