---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write the configuration
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let keepalived load the new configuration
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"
