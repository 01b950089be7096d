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
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ __node_health.error }}"
    cluster_stopping_hosts: "{{ __node_health.hosts }}"
  when: __node_health.error | length > 0
