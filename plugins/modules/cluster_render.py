#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin cluster_render."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_render
short_description: Render the templates of one host
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - Renders the role's templates, or those that the user has named. Writes no file. The result is not printed.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
options:
  always:
    description: Whether to render also if the tags select no change. For a health check that depends on the files.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Render the templates
  steadfast.ha.cluster_render:
    system: keepalived
  register: __keepalived_render
"""

RETURN = r"""
config:
  description: The rendered files, and what the node needs to validate and apply them.
  type: dict
  returned: success
secrets:
  description: The strings that are replaced with *** in messages and diffs.
  type: list
  elements: str
  returned: success
errors:
  description: Why the run cannot go on. M(steadfast.ha.cluster_plan) shows the errors of all hosts.
  type: list
  elements: str
  returned: always
"""
