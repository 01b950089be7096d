---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Hand the groups over
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/hand_over.yml"

- name: Restart heartbeat
  ansible.builtin.systemd_service:
    name: "{{ __cluster_steps.restart.service_name }}"
    state: restarted
  when: "'restart' in __cluster_steps"
