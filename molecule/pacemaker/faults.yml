---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The faults of the game day that neither the fault matrix nor daemons.yml has.
- name: Run some drills of the game day
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series: "{{ drill_gameday | selectattr('name', 'in', ['link', 'controld-killed']) | map(attribute='steps') | flatten }}"
