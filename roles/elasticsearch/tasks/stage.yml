---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stage and test the new files on all nodes
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: together
  vars:
    cluster_file: "{{ __cluster_system_tasks }}/stage_node.yml"
    cluster_hosts: "{{ __elasticsearch_staged | default(__elasticsearch_plan.details.changing) }}"
    cluster_note: "{{ __elasticsearch_plan.changes_so_far }}"
