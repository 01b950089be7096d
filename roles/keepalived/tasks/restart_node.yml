---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart keepalived
  ansible.builtin.systemd_service:
    name: "{{ __keepalived_config.service_name }}"
    state: restarted
  when: "'restart' in __cluster_steps"
