---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set up the prerequisites and heartbeat in one play
  ansible.builtin.import_playbook: steadfast.ha.heartbeat

- name: Add a second system to the same nodes
  ansible.builtin.import_playbook: steadfast.ha.keepalived
