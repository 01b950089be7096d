#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
short_description: Plan the change of a whole cluster
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - Applies the rules to the rendered files of all hosts, and prints the steps with what clients will notice.
  - It does not fail, because it runs once. The next task fails on every host if there is an RV(error).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Plan the change
  steadfast.ha.cluster_plan:
    system: keepalived
  register: __keepalived_plan
  run_once: true
"""

RETURN = r"""
error:
  description: Why the change is refused. Empty if it is not.
  type: str
  returned: always
install_tasks:
  description: The task files for the tag C(install).
  type: list
  elements: str
  returned: always
tasks:
  description: The task files for the tag C(config).
  type: list
  elements: str
  returned: always
verify:
  description: Whether the role has to verify the cluster without applying the configuration.
  type: bool
  returned: always
"""
