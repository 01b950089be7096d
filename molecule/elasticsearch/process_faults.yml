---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The fault matrix has these faults, too. But its client only writes: it sees neither the elections nor whether the cluster is red.
- name: Kill, stop and freeze the elected master, and kill another node
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series: >-
      {{ hostvars.client.drill_series | selectattr('fault', 'in', ['process_kill', 'service_stop']) | list
         + drill_gameday | selectattr('name', 'in', ['data-killed', 'frozen']) | map(attribute='steps') | flatten }}

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
