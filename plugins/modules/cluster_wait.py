#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_wait."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_wait
short_description: Wait until one node is healthy
version_added: 3.0.0
description:
  - Internal. If the node still has problems then, the result has a C(msg).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  seconds:
    description: How long to wait. The default is C(SYSTEM_settle_timeout).
    type: float
  expected:
    description: More arguments for C(SYSTEM_info).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Wait until one node is healthy
  steadfast.ha.cluster_wait:
"""
