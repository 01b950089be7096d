---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the operation that redis_cluster_state names
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/main.yml"
