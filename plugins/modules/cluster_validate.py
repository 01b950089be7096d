#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_validate."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_validate
short_description: Validate the rendered files on the node
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - Runs the module C(SYSTEM_step). If the node would change, systemd tests the units from a user's template.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.cluster_validate:
    system: keepalived
  register: __keepalived_validation
"""

RETURN = r"""
validation:
  description: Errors, warnings and diffs, and what the change takes on this node.
  type: dict
  returned: success
"""
