---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restore one snapshot at a time
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/copy_snapshot.yml"
  loop: "{{ __redis_cluster_plan.details.files }}"
  loop_control:
    loop_var: __redis_cluster_snapshot
  when: inventory_hostname == __redis_cluster_plan.details.coordinator
