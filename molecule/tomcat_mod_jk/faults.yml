---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of the game day that neither the core nor the fault matrix replaces. The matrix loses no packets, its balancers share no
# address by default, and its user writes nothing into a session.
- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    ha_system: tomcat
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    scenario_drills: [frozen, peers-cut, lossy, apache-killed, apache-broken, keepalived-stopped]
    drill_series: "{{ drill_gameday | selectattr('name', 'in', scenario_drills) | map(attribute='steps') | flatten }}"

- name: Run the playbooks again
  ansible.builtin.import_playbook: again.yml
  vars: {scenario_with_keepalived: true}
