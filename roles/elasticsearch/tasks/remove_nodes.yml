---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move all shards off the nodes that leave, and exclude them from master elections
  steadfast.ha.elasticsearch_node:
    state: drained
    names: "{{ __cluster_plan.details.leaving }}"
    voters: "{{ __cluster_plan.details.leaving_voters }}"
    check_disks: "{{ __cluster_plan.details.check_disks }}"
    wait: "{{ elasticsearch_drain_timeout }}"
  when: inventory_hostname == __cluster_plan.details.first

- name: Stop the nodes that leave, and keep their directories
  when: __elasticsearch_config.is_leaving and __cluster_host.state.version | length > 0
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
    state: gone
    names: "{{ __cluster_plan.details.leaving }}"
    voters: "{{ __cluster_plan.details.leaving_voters }}"
  when: inventory_hostname == __cluster_plan.details.first

- name: Remove keystore and certificates from the nodes that have left
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_secrets.yml
  vars:
    cluster_hosts: "{{ __cluster_host.params.leaving }}"
  when: inventory_hostname == __cluster_plan.details.first
