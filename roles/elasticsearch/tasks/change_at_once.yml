---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop the node, write its files, and start it, without regard to the shards
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"
  when: "'at_once' in __cluster_steps"
