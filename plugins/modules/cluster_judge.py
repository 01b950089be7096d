#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_judge."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_judge
short_description: Decide whether a step has done harm
version_added: 4.0.0
description:
  - Internal. It compares a round of M(steadfast.ha.cluster_watch) with what served before the run.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Decide whether a step has done harm
  steadfast.ha.cluster_judge:
"""
