---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Read the state of the prerequisites
  steadfast.ha.cluster_state:
    system: node
    wait: "{{ (__node_is_verifying | default(false)) | ternary(__maintain_wait | default(0), node_settle_timeout) }}"
  register: __node_state

- name: Check the prerequisites of all nodes
  steadfast.ha.node_health:
    system: node
    strict: "{{ __node_is_verifying | default(false) }}"
  register: __node_health
  run_once: true

- name: Stop unless the nodes are healthy
  steadfast.ha.cluster_stop:
    msg: "{{ __node_health.error }}"
  when: __node_health.error | length > 0
