---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Another node is asked: this one may be the trouble.
- name: Wait until the node can stop without a loss of shards or quorum
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.limit_allocation.via.login }}"
  steadfast.ha.elasticsearch_info:
    expect: stoppable
    gate: "{{ __cluster_steps.limit_allocation.gate }}"
    wait: "{{ elasticsearch_settle_timeout }}"
    fail_on_problems: true
  delegate_to: "{{ __cluster_steps.limit_allocation.via.host }}"
  register: __elasticsearch_before

- name: Limit shard allocation to primaries, and flush the indices
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.limit_allocation.via.login }}"
  steadfast.ha.elasticsearch_node:
    state: limited
  delegate_to: "{{ __cluster_steps.limit_allocation.via.host }}"
