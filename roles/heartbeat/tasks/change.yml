---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop heartbeat on former members
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_members.yml
  when: __cluster_plan.details.former_members | length > 0

- name: Change all nodes at once, if none runs yet or you have accepted that
  ansible.builtin.include_tasks: change_all.yml
  when: __cluster_plan.details.is_all_at_once

- name: Change one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: change_node.yml
  when: __cluster_plan.turns | length > 0 and not __cluster_plan.details.migration

- name: Migrate one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: migrate_node.yml
  when: __cluster_plan.turns | length > 0 and __cluster_plan.details.migration | length > 0

- name: Remove the daemon after a return to Linux-HA
  ansible.builtin.include_tasks: migrate_clean.yml
  when: __cluster_plan.details.migration == 'back'

- name: Change the service that writes metrics
  ansible.builtin.include_tasks: metrics.yml
  when: __cluster_plan.details.changes_metrics

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
