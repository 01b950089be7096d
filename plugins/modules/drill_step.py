# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module drill_step. The action of this name does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_step
short_description: Run one phase of a drill (internal)
version_added: 1.0.0
description:
  - Internal to the role C(drill). It does on one host what the state machine of the drill asks for.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  action:
    description: Runs on the controller, and starts modules on the host to which the task is delegated.
    support: full
  check_mode:
    description: The drill ends after its plan.
    support: full
options:
  phase:
    description: The phase of this task. Nothing is done if the drill is in another one.
    type: str
    required: true
    choices: [find, series, gameday, check, client, plan, probe, break, rejoin, settle, collect, inspect, heal,
      judge, record, end]
"""

EXAMPLES = r"""
- name: Heal the fault
  steadfast.ha.drill_step:
    phase: heal
  delegate_to: "{{ item }}"
  loop: "{{ query('steadfast.ha.drill_pending', 'heal') }}"
"""

RETURN = r"""
verdicts:
  description: The id of each drill in the report, with its verdict.
  type: dict
  returned: when O(phase=end)
report_dir:
  description: The directory of the report.
  type: str
  returned: when O(phase=end)
"""
