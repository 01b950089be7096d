---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Take a snapshot of {{ cluster_turn.name }}
  steadfast.ha.redis_instance:
    state: saved
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ cluster_turn.port }}"]
    rollback_dir: "{{ __redis_cluster_values.by_host[inventory_hostname].rollback_dir }}-restart"
