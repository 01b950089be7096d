#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin site_verdict."""

from __future__ import annotations

DOCUMENTATION = r"""
module: site_verdict
short_description: Show the health of all clusters
version_added: 2.0.0
description:
  - Internal. The last step of the playbooks C(verify) and C(site).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  title:
    description: The name of the playbook, for the heading.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the health of all clusters
  steadfast.ha.site_verdict:
    title: verify
  run_once: true
"""
