#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_lock_check."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_lock_check
short_description: Check that this run still has its locks
version_added: 2.0.0
description:
  - Internal. Another run can take a lock while the controller sleeps or is cut off.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Check that this run still has its locks
  steadfast.ha.cluster_lock_check:
  run_once: true
"""
