---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The game day of a scenario, as part of its full list. The order is the same in each run, so that a failure can be repeated;
# -e drill_seed=... draws another. The scenario's inventory brings drills, probes and `scenario_proof`.
- name: Run the scenario's game day
  ansible.builtin.import_playbook: steadfast.ha.gameday
  vars:
    drill_confirm: true
    drill_resume_enabled: false
    drill_seed: 1
    drill_report_dir: "{{ scenario_proof }}/gameday"
