---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Spread the masters over the machines
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_config.connection }}"
  steadfast.ha.redis_cluster:
    state: spread
  when: __redis_cluster_config.is_coordinator
