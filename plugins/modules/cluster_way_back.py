#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_way_back."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_way_back
short_description: Plan the way back of a failed change
version_added: 4.0.0
description:
  - Internal. It prints the steps, and returns them as M(steadfast.ha.cluster_plan) does.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Plan the way back of a failed change
  steadfast.ha.cluster_way_back:
"""
