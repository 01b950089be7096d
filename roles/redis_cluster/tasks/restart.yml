---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart the Redis instance {{ cluster_turn.name }}
  steadfast.ha.redis_cluster_step:
    step: restart
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ cluster_turn.port }}"]
