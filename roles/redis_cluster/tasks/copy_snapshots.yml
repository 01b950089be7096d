---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each is uploaded twice, so that no node needs disk space for the whole backup.
- name: Check all snapshots, and then restore one at a time
  ansible.builtin.include_tasks: copy_snapshot.yml
  loop: "{{ __cluster_plan.details.passes | product(__cluster_plan.details.files) | list }}"
  loop_control:
    loop_var: __redis_cluster_pass
  vars:
    __redis_cluster_is_checking: "{{ __redis_cluster_pass[0] == 'check' }}"
    __redis_cluster_snapshot: "{{ __redis_cluster_pass[1] }}"
  when: inventory_hostname == __cluster_plan.details.coordinator
