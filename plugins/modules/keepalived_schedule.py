#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin keepalived_schedule."""

from __future__ import annotations

DOCUMENTATION = r"""
module: keepalived_schedule
short_description: Decide about a reload of all nodes at the same moment
version_added: 1.0.0
description:
  - Internal. The role C(keepalived) uses it for a change after which nodes drop the adverts of unchanged nodes.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  step:
    description:
      - V(clocks) checks the clocks of the nodes, and chooses a moment.
      - V(timers) checks that all nodes have set their timers in time.
      - V(cancellation) checks whether a node loads the change although it was cancelled. Then all have to.
    type: str
    required: true
    choices: [clocks, timers, cancellation]
"""

EXAMPLES = r"""
- name: Choose the moment of the reload
  steadfast.ha.keepalived_schedule:
    step: clocks
  register: __keepalived_schedule
  run_once: true
"""

RETURN = r"""
moment:
  description: The time of the reload, in seconds since 1970.
  type: int
  returned: with O(step=clocks)
error:
  description: Why the nodes must not reload; empty if they may.
  type: str
  returned: always
"""
