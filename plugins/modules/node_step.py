#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin node_step."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_step
short_description: Run a step for the prerequisites of a node
version_added: 1.0.0
description:
  - Internal. It changes nothing.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  step:
    description: The step. V(values), V(plan) and V(health) run once.
    type: str
    required: true
    choices: [chores, member, read, values, render, plan, wait, health]
  strict:
    description: For V(wait) and V(health), whether all prerequisites count, as in verify.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Run a step for the prerequisites of a node
  steadfast.ha.node_step:
    step: read
"""
