---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Another node is asked: this one may be the trouble.
- name: Wait until the node can stop without a loss of shards or quorum
  steadfast.ha.elasticsearch_info:
    service_name: "{{ hostvars[__cluster_plan.details.via[inventory_hostname]].__cluster_host.state.service_name }}"
    service_user: "{{ hostvars[__cluster_plan.details.via[inventory_hostname]].__cluster_host.params.service_user }}"
    expect: stoppable
    gate: "{{ cluster_turn.gate | combine({'needs_copy': __cluster_plan.details.needs_copy}) }}"
    wait: "{{ elasticsearch_settle_timeout }}"
    fail_on_problems: true
  delegate_to: "{{ __cluster_plan.details.via[inventory_hostname] }}"
  register: __elasticsearch_before

- name: Limit shard allocation to primaries, and flush the indices
  steadfast.ha.elasticsearch_node:
    service_name: "{{ hostvars[__cluster_plan.details.via[inventory_hostname]].__cluster_host.state.service_name }}"
    service_user: "{{ hostvars[__cluster_plan.details.via[inventory_hostname]].__cluster_host.params.service_user }}"
    state: limited
  delegate_to: "{{ __cluster_plan.details.via[inventory_hostname] }}"
