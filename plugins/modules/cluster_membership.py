#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_membership."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_membership
short_description: Find the cluster of a host
version_added: 2.0.0
description:
  - Internal. It evaluates only the variables that name members.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Find the cluster of a host
  steadfast.ha.cluster_membership:
    system: keepalived
"""
