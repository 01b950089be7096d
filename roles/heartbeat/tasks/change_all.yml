---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Write the daemon and its files
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let heartbeat load them
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"
