#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_result."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_result
short_description: Record the result, and release the lock
version_added: 1.0.0
description:
  - Internal. The last task for a cluster. It runs once.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Record the result, and release the lock
  steadfast.ha.cluster_result:
"""
