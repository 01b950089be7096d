---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Apply the changes that need no restart of Redis
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __redis_cluster_plan.details.actions[inventory_hostname] }}"
    preparations: "{{ __redis_cluster_plan.details.preparations[inventory_hostname] }}"
