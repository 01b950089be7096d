# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module drill_report. The action of this name does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_report
short_description: Judge the samples of probes against budgets, and add them to a report
version_added: 0.1.0
description:
  - For a change of your own that you watch with M(steadfast.ha.drill_probe). The role C(drill) does not need this task.
  - Writes C(report.json), C(report.html), C(report.md), C(report.txt) and C(report.xml) (JUnit) on the controller.
  - An outage over the budget does not fail the task. Look at RV(verdict).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  action:
    description: Runs on the controller.
    support: full
  check_mode:
    description: Is skipped.
    support: none
options:
  report_dir:
    description: Directory of the report. An existing report is added to.
    type: path
    required: true
  title:
    description: Title of a new report.
    type: str
    default: Failover drill
  run_id:
    description: Id of this run. It replaces a run with the same id.
    type: str
    required: true
  run_title:
    description: What was done.
    type: str
    required: true
  samples:
    description: RV(steadfast.ha.drill_probe#module:samples).
    type: str
    required: true
  fault:
    description: What was changed or broken.
    type: dict
    required: true
    suboptions:
      kind:
        description: One word, for example V(config_change).
        type: str
        required: true
      target:
        description: The host.
        type: str
        required: true
      at_ns:
        description: When it began, in nanoseconds since 1970.
        type: int
        required: true
      uncertainty_ns:
        description: How much that may be off.
        type: int
        default: 0
      text:
        description: One sentence for the report.
        type: str
        default: ""
  budgets:
    description: As C(drill_budgets) of the role C(drill).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Judge the upgrade
  steadfast.ha.drill_report:
    report_dir: build/drill
    run_id: monday
    run_title: Upgrade of nginx
    samples: "{{ probes.samples }}"
    fault: {kind: upgrade, target: web1, at_ns: "{{ began_ns }}"}
    budgets: {"*": 200}
  register: upgrade
  failed_when: upgrade.verdict != 'pass'
"""

RETURN = r"""
verdict:
  description: V(pass), V(fail), V(inconclusive), V(untested), or V(measured) without a budget.
  type: str
  returned: success
  sample: pass
is_only_partial:
  description: Whether all that was not tested is the outage of services without a probe.
  type: bool
  returned: success
result:
  description: The run in one line.
  type: str
  returned: success
  sample: "PASS  Upgrade of nginx: no outage"
"""
