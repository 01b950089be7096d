---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Take snapshots for a rollback
  steadfast.ha.redis_cluster_step:
    step: snapshot
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_plan.details.snapshots[inventory_hostname] }}"
    rollback_dir: "{{ __cluster_values.by_host[inventory_hostname].rollback_dir }}"

- name: Show how to roll back
  ansible.builtin.debug:
    msg: "{{ __cluster_plan.details.rollback }}"
  run_once: true
