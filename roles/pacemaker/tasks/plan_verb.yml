---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Read what the plan needs of qnetd
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_qnetd.yml"

- name: Plan the verb, and run operate.yml
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verb.yml"
