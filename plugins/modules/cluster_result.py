#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_result."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_result
short_description: Record how the work on a cluster has ended, and release its lock
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - In check mode it reports a change if the plan has steps.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Show the result
  steadfast.ha.cluster_result:
    system: keepalived
  run_once: true
"""

RETURN = r"""
result:
  description: The keys are C(system), C(verb), C(check_mode), C(steps), C(warnings), C(health) and C(outcome).
  type: dict
  returned: always
statistic:
  description: The same; or, if the play has several clusters, a list of them in C(clusters).
  type: dict
  returned: always
"""
