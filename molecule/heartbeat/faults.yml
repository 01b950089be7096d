---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The faults of the game day that the fault matrix lacks. It has a partition, but does not limit the time with two holders after it.
- name: Run some drills of the game day
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series: "{{ drill_gameday | selectattr('name', 'in', ['link', 'deaf', 'loss', 'partition']) | map(attribute='steps') | flatten }}"

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
