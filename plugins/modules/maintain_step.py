#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin maintain_step."""

from __future__ import annotations

DOCUMENTATION = r"""
module: maintain_step
short_description: Plan a patch night
version_added: 1.0.0
description:
  - Internal. The role C(maintain) uses it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading]
options:
  step:
    description:
      - V(settings) finds the clusters, V(status) what a host serves, and V(plan) the order of the nodes.
      - V(result) prints how the run has ended.
    type: str
    choices: [settings, status, plan, result]
    required: true
"""

EXAMPLES = r"""
- name: Find the clusters
  steadfast.ha.maintain_step:
    step: settings
  run_once: true
"""

RETURN = r"""
error:
  description: Why the run has to stop. Empty if it can go on.
  type: str
  returned: always
"""
