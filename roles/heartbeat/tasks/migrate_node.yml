---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Drain the node, and stop its daemon
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/migrate_drain.yml"

- name: Start Linux-HA heartbeat again
  ansible.builtin.include_tasks: migrate_back.yml
  when: "'migrate_back' in __cluster_steps"

# Not before the turn of this node: 'heartbeat -s' and '-k' do not find a running C daemon whose program has been moved.
- name: Install the user, the support files and the tools
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/install.yml"

- name: Write the daemon and its files
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let heartbeat load them
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"

- name: Wait until each group has one holder
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/migrate_wait.yml"
