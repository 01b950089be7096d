---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Hand all groups to another node
  steadfast.ha.heartbeat_switch:
    timeout: "{{ __cluster_steps.hand_over.timeout }}"
  when: "'hand_over' in __cluster_steps"
