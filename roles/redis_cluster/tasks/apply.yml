---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Start instances, and set what needs no restart
  steadfast.ha.redis_instance:
    state: applied
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __redis_cluster_plan.details.actions[inventory_hostname] }}"
    preparations: "{{ __redis_cluster_plan.details.preparations[inventory_hostname] }}"
