---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Write the file that drains the node
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.drain.path }}"], content: "1\n"}
  when: "'drain' in __cluster_steps"

- name: Remove the file that drains the node
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.undrain.path }}"], state: absent}
  when: "'undrain' in __cluster_steps"

- name: Move the addresses
  ansible.builtin.include_tasks: move.yml
  when: "'wait_for_master' in __cluster_plan.phases"

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: "'restart' in __cluster_plan.phases"

- name: Load the files with the new password
  ansible.builtin.include_tasks: change.yml
  when: "'write' in __cluster_plan.phases or 'reload_together' in __cluster_plan.phases or 'remove_members' in __cluster_plan.phases"
