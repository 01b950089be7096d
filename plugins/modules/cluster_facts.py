#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_facts."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_facts
short_description: Gather the facts of a member that is not in the batch
version_added: 2.0.0
description:
  - Internal. Its variables may use any fact. A member that is down fails nothing.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Gather the facts of a member that is not in the batch
  steadfast.ha.cluster_facts:
  delegate_to: web2
  delegate_facts: true
"""
