---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop heartbeat on former members
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_members.yml
  when: "'remove_members' in __cluster_steps"

- name: Change all nodes at once, if none runs yet or you have accepted that
  ansible.builtin.include_tasks: change_all.yml
  when: __cluster_plan.turns | length == 0 and 'write' in __cluster_plan.phases

- name: Change one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: change_node.yml
  when: __cluster_plan.turns | length > 0 and 'migrate_drain' not in __cluster_plan.phases

- name: Migrate one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: migrate_node.yml
  when: "'migrate_drain' in __cluster_plan.phases"

# In the plan: remove steadfast heartbeat.
- name: Remove the daemon after a return to Linux-HA
  ansible.builtin.include_tasks: migrate_clean.yml
  when: "'migrate_clean' in __cluster_steps"

# In the plan: change metrics.
- name: Change the service that writes metrics
  ansible.builtin.include_tasks: metrics.yml
  when: "'metrics' in __cluster_steps"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
