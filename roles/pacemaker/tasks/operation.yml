---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Ask Pacemaker for the change, and wait until it is done
  steadfast.ha.pacemaker_node:
    action: "{{ cluster_turn.action }}"
    node: "{{ cluster_turn.node }}"
    resource: "{{ cluster_turn.resource }}"
    wait_timeout: "{{ pacemaker_operation_timeout }}"
  register: __cluster_turn_result
  failed_when: false
