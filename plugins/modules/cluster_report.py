#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_report."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_report
short_description: Compose the last message of a failed change
version_added: 4.0.0
description:
  - Internal. It says which step did what harm, and what is in force now.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Compose the last message of a failed change
  steadfast.ha.cluster_report:
"""
