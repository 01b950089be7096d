---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the shards have their copies again
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.recover.login }}"
  steadfast.ha.elasticsearch_info:
    expect: no_worse
    gate:
      known: "{{ __elasticsearch_before.unassigned | map(attribute='shard') | list }}"
    wait: "{{ elasticsearch_settle_timeout }}"
    fail_on_problems: "{{ __cluster_steps.recover.needs_copy }}"
