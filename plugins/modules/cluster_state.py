#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_state."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_state
short_description: Read a node for the health check
version_added: 1.0.0
description:
  - Internal. It runs the module C(SYSTEM_info).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  wait:
    description: For verify, the seconds to wait until the node has no problems.
    type: float
    default: 10.0
  expected:
    description: More arguments for C(SYSTEM_info).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Read a node for the health check
  steadfast.ha.cluster_state:
"""
