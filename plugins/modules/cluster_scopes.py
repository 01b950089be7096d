#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_scopes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_scopes
short_description: Sort the hosts into their clusters
version_added: 1.0.0
description:
  - Internal. It runs once.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  entry:
    description: The entry point of the role, V(main), V(verb) or V(verify).
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Sort the hosts into their clusters
  steadfast.ha.cluster_scopes:
    entry: main
"""
