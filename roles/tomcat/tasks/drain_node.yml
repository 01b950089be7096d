---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Change the workers at the balancers
  ansible.builtin.include_tasks: turn.yml
  when: cluster_turn_kind not in ['drained', 'expected']

# On all nodes, so that a run knows of the drain also while that host is down. Tomcat reads it, too; see restart.jspf.
- name: Save which hosts are drained
  steadfast.ha.node_files:
    files:
      - {path: "{{ tomcat_record_file }}.drained", content: "{{ __cluster_values.by_host[inventory_hostname].drained | join(' ') }}\n", mode: "0644"}
  diff: false
  when: cluster_turn_kind == 'drained'

- name: Save what later health checks expect
  ansible.builtin.include_tasks: record.yml
  when: cluster_turn_kind == 'expected'
