---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Ask Pacemaker for the change, and wait until it is done
  steadfast.ha.pacemaker_node:
    action: "{{ __cluster_steps.operation.action }}"
    node: "{{ __cluster_steps.operation.node }}"
    resource: "{{ __cluster_steps.operation.resource }}"
    wait_timeout: "{{ __cluster_steps.operation.timeout }}"
  register: __cluster_turn_result
  failed_when: false
  when: "'operation' in __cluster_steps"
