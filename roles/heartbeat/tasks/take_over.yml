---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move the groups to this node
  steadfast.ha.heartbeat_switch:
    node: "{{ __cluster_steps.take_over.node }}"
    group: "{{ __cluster_steps.take_over.group }}"
    timeout: "{{ __cluster_steps.take_over.timeout }}"
  register: __cluster_turn_result
  failed_when: false
  when: "'take_over' in __cluster_steps"
