---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Reload nginx
  ansible.builtin.systemd_service:
    name: nginx
    state: reloaded
