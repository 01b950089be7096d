#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin checkup_step."""

from __future__ import annotations

DOCUMENTATION = r"""
module: checkup_step
short_description: Run a step of a check-up or an adoption
version_added: 1.0.0
description:
  - Internal. The role C(checkup) uses it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: [steadfast.ha.reading]
options:
  step:
    description: V(read) and V(export) run for each host, and the other steps once.
    type: str
    choices: [settings, read, export, compare, report, adopt]
    required: true
"""

EXAMPLES = r"""
- name: Check the variables
  steadfast.ha.checkup_step:
    step: settings
  run_once: true
"""

RETURN = r"""
error:
  description: Why the run has to stop. Empty if it can go on.
  type: str
  returned: always
"""
