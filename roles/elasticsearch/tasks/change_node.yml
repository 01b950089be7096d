---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the cluster can do without the node
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/drain.yml"
  when: "'limit_allocation' in __cluster_steps"

- name: Stop the node, write its files, and start it
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

- name: Wait until the shards have their copies again
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/wait_recovered.yml"
  when: "'limit_allocation' in __cluster_steps"
