---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Allow shard allocation
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.allow_allocation.login }}"
  steadfast.ha.elasticsearch_node:
    state: open
