---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Copy the data that the starts would replace
  steadfast.ha.redis_instance:
    state: kept
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __redis_cluster_plan.details.kept[inventory_hostname] }}"
    rollback_dir: "{{ __redis_cluster_values.by_host[inventory_hostname].rollback_dir }}-discarded"
