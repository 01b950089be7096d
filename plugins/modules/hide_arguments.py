#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin hide_arguments."""

from __future__ import annotations

DOCUMENTATION = r"""
module: hide_arguments
short_description: Run a module without logging its arguments
version_added: 1.0.0
description:
  - Internal. The roles of this collection use it.
  - C(meta/runtime.yml) routes modules with secret arguments here. Unlike with C(no_log), their errors stay readable.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading, steadfast.ha.reading.step]
"""

EXAMPLES = r"""
- name: Write a secret with a module that is routed here
  steadfast.ha.node_files:
    files: [{path: /etc/app/token, content: "{{ token }}", mode: "0600"}]
  diff: false
"""
