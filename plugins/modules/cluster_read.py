#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_read."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_read
short_description: Check the variables of a host, and read its node
version_added: 3.0.0
description:
  - Internal. M(steadfast.ha.cluster_plan) shows its errors. The result is not printed.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  extra:
    description: More input for the checks of the system.
    type: dict
    default: {}
  parts:
    description: The parts of the facts to read. With none, only the variables are checked.
    type: list
    elements: str
    default: [files, runtime, machine]
  expected:
    description: More arguments for C(SYSTEM_info).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Check the variables of a host, and read its node
  steadfast.ha.cluster_read:
"""
