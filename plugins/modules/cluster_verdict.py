#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_verdict."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_verdict
short_description: Print how a role or a playbook has ended
version_added: 2.0.0
description:
  - Internal. It prints text, whatever the callback is.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  title:
    description: The heading of O(msg).
    type: str
    default: ""
  msg:
    description: The verdict.
    type: str
    default: ""
  error:
    description: If it is not empty, the task fails with it, after it has printed O(msg).
    type: str
    default: ""
  release:
    description: The hosts on which the locks of this run end.
    type: list
    elements: str
    default: []
  stages:
    description: From M(steadfast.ha.cluster_scopes). The verdict of each cluster is printed.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Print how a role or a playbook has ended
  steadfast.ha.cluster_verdict:
    title: node
    msg: Nothing to do.
  run_once: true
"""
