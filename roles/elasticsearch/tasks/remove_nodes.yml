---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move all shards off the nodes that leave, and exclude them from master elections
  steadfast.ha.elasticsearch_node:
    state: drained
    names: "{{ __cluster_steps.move_shards.names }}"
    voters: "{{ __cluster_steps.move_shards.voters }}"
    check_disks: "{{ __cluster_steps.move_shards.check_disks }}"
    wait: "{{ __cluster_steps.move_shards.wait }}"
  when: "'move_shards' in __cluster_steps"

- name: Stop the nodes that leave, and keep their directories
  when: "'leave' in __cluster_steps"
  block:
    - name: Stop the node
      steadfast.ha.elasticsearch_step:
        config: "{{ __elasticsearch_config }}"
        step: leave

    - name: Disable the Elasticsearch service at boot
      ansible.builtin.systemd_service:
        name: "{{ __elasticsearch_config.service_name }}.service"
        enabled: false

- name: Clear the allocation and voting exclusions of the removed nodes
  steadfast.ha.elasticsearch_node:
    state: gone
    names: "{{ __cluster_steps.move_shards.names }}"
    voters: "{{ __cluster_steps.move_shards.voters }}"
  when: "'move_shards' in __cluster_steps"

- name: Remove keystore and certificates from the nodes that have left
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_secrets.yml
  when: "'remove_secrets' in __cluster_steps"
