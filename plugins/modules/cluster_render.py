#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_render."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_render
short_description: Render the templates of a host, and test them on its node
version_added: 1.0.0
description:
  - Internal. It changes nothing. The result is not printed.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Render the templates of a host, and test them on its node
  steadfast.ha.cluster_render:
"""
