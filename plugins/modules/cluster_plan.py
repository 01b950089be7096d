#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
short_description: Plan the change of a cluster
version_added: 1.0.0
description:
  - Internal. It runs once, prints the plan, and returns a refusal as C(error).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Plan the change of a cluster
  steadfast.ha.cluster_plan:
"""
