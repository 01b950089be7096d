---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Exempt the masters of this node from the failback
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ cluster_turn.actions }}"
