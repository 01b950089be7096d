#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin heartbeat_member."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_member
short_description: Find the heartbeat cluster of a host
version_added: 3.0.0
description:
  - Internal. The first task of the role. It also loads the system.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Find the heartbeat cluster of a host
  steadfast.ha.heartbeat_member:
"""
