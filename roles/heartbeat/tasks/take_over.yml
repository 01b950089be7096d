---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move the groups to this node
  steadfast.ha.heartbeat_switch:
    node: "{{ __cluster_host.state.node }}"
    group: "{{ cluster_turn.group }}"
    timeout: "{{ heartbeat_settle_timeout }}"
  register: __cluster_turn_result
  failed_when: false
