---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Verify the nodes
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/check_health.yml"
  vars:
    __node_is_verifying: true
