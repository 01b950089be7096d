#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_watch."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_watch
short_description: Ask as a client, and read the node, for one round of a watch
version_added: 4.0.0
description:
  - Internal. The round ends on all hosts when one of them sees an outage, or a service that moves.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Ask as a client, and read the node, for one round of a watch
  steadfast.ha.cluster_watch:
"""
