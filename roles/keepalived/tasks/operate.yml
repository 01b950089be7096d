---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Write the file that drains the node
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_host.state.maintenance_file }}"], content: "1\n"}
  when: __cluster_verb == 'drain' and inventory_hostname == __cluster_plan.details.node

- name: Remove the file that drains the node
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_host.state.maintenance_file }}"], state: absent}
  when: __cluster_verb == 'undrain' and inventory_hostname == __cluster_plan.details.node

- name: Move the addresses
  ansible.builtin.include_tasks: move.yml
  when: __cluster_verb == 'move'

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: __cluster_verb == 'restart'

- name: Load the files with the new password
  ansible.builtin.include_tasks: change.yml
  when: __cluster_verb == 'rotate'
