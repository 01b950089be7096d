---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Save an RDB snapshot before the restart of {{ cluster_turn.name }}
  steadfast.ha.redis_cluster_step:
    step: snapshot
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ cluster_turn.port }}"]
    rollback_dir: "{{ __redis_cluster_values.by_host[inventory_hostname].rollback_dir }}-restart"
