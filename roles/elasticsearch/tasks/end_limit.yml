---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Another node is asked: this one may not have come back.
- name: Allow shard allocation again
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.limit_allocation.via.login }}"
  steadfast.ha.elasticsearch_node:
    state: open
  delegate_to: "{{ __cluster_steps.limit_allocation.via.host }}"
