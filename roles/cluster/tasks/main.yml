---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Run the task files of the plan, and end the play if one host fails
  any_errors_fatal: true
  block:
    - name: Run the task files of the plan
      ansible.builtin.include_tasks: "{{ __cluster_shared_tasks if __cluster_step in __cluster_shared else __cluster_system_tasks }}/{{ __cluster_step }}.yml"
      loop: "{{ cluster_tasks | default(__cluster_plan.tasks) }}"
      loop_control:
        loop_var: __cluster_step
