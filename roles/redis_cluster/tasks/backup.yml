---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Back up the Redis cluster
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/main.yml"
  vars:
    redis_cluster_state: backup
