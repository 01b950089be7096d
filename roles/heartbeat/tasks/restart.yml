---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart heartbeat
  ansible.builtin.systemd_service:
    name: "{{ heartbeat_service_name }}"
    state: restarted
