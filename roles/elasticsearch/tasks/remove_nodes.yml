---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move all shards off the nodes that leave, and exclude them from master elections
  steadfast.ha.elasticsearch_node:
    user: "{{ elasticsearch_user }}"
    password: "{{ elasticsearch_password }}"
    service_name: "{{ elasticsearch_service_name }}"
    service_user: "{{ elasticsearch_service_user }}"
    state: drained
    names: "{{ __elasticsearch_plan.details.leaving }}"
    voters: "{{ __elasticsearch_plan.details.leaving_voters }}"
    check_disks: "{{ __elasticsearch_plan.details.check_disks }}"
    wait: "{{ elasticsearch_drain_timeout }}"
  when: inventory_hostname == __elasticsearch_plan.details.first

- name: Stop the nodes that leave, and keep their directories
  when: __elasticsearch_config.is_leaving and __elasticsearch_state.version | length > 0
  block:
    - name: Stop the node
      steadfast.ha.elasticsearch_step:
        config: "{{ __elasticsearch_config }}"
        step: leave

    - name: Disable the Elasticsearch service at boot
      ansible.builtin.systemd_service:
        name: "{{ elasticsearch_service_name }}.service"
        enabled: false

- name: Clear the allocation and voting exclusions of the removed nodes
  steadfast.ha.elasticsearch_node:
    user: "{{ elasticsearch_user }}"
    password: "{{ elasticsearch_password }}"
    service_name: "{{ elasticsearch_service_name }}"
    service_user: "{{ elasticsearch_service_user }}"
    state: gone
    names: "{{ __elasticsearch_plan.details.leaving }}"
    voters: "{{ __elasticsearch_plan.details.leaving_voters }}"
  when: inventory_hostname == __elasticsearch_plan.details.first

- name: Remove keystore and certificates from the nodes that have left
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: remove_secrets
  vars:
    cluster_hosts: "{{ __elasticsearch_params.params.leaving }}"
  when: inventory_hostname == __elasticsearch_plan.details.first
