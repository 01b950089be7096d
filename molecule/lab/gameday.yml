---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The game day of a scenario, as part of its long list. The order is fixed, so that a failure can be repeated. Use -e drill_seed=... for
# another order. The scenario's inventory defines the drills, the probes and `scenario_proof`.
- name: Run the scenario's game day
  ansible.builtin.import_playbook: steadfast.ha.gameday
  vars:
    drill_confirm: true
    drill_resume_enabled: false
    drill_seed: 1
    drill_report_dir: "{{ scenario_proof }}/gameday"
