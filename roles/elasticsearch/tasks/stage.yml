---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stage and test the new files on all nodes
  ansible.builtin.include_tasks: ../../cluster/tasks/together.yml
  vars:
    cluster_together_file: stage_node.yml
    cluster_hosts: "{{ __cluster_plan.details.changing }}"
    cluster_note: "{{ __cluster_plan.changes_so_far }}"
