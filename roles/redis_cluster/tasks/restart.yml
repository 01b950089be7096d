---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart {{ cluster_turn.name }}
  steadfast.ha.redis_instance:
    state: restarted
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ cluster_turn.port }}"]
