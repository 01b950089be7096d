#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_stop."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_stop
short_description: Fail on every host, and print the reason once
version_added: 1.0.0
description:
  - Internal. Only the result of the last host of the batch has O(msg). The others name that host.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  msg:
    description: What is wrong, where, and what to do next.
    type: str
    required: true
  batch:
    description:
      - The hosts that run this task, if they are not all of the batch. The locks of the run on them are released.
      - With C(any_errors_fatal), Ansible drops hosts from the batch that still run. They may find it empty.
    type: list
    elements: str
    version_added: 2.0.0
"""

EXAMPLES = r"""
- name: Stop if the change is refused
  steadfast.ha.cluster_stop:
    msg: "{{ plan.error }}"
  when: plan.error | length > 0
"""
