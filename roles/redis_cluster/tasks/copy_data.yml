---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Back up the data that instances would lose when they start
  steadfast.ha.redis_cluster_step:
    step: copy_data
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __redis_cluster_plan.details.backed_up[inventory_hostname] }}"
    rollback_dir: "{{ __redis_cluster_values.by_host[inventory_hostname].rollback_dir }}-discarded"
