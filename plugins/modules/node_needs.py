#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin node_needs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_needs
short_description: Collect what the systems of a play need of the role node
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - Reads C(__SYSTEM_needs) and C(SYSTEM_firewall_openings) of each system of the play. The result is not printed.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Collect what the systems of this play need
  steadfast.ha.node_needs:
    system: node
  register: __node_needs
"""

RETURN = r"""
play:
  description: The needs and the openings of the systems.
  type: dict
  returned: success
members:
  description: The members of the clusters of this host.
  type: list
  elements: str
  returned: success
dry_run_file:
  description: A task file that runs each system up to its plan.
  type: str
  returned: success
"""
