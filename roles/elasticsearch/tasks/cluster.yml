---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The turn of a cluster whose plan is not empty, from top to bottom.
- name: Lock the cluster, and make sure that its plan holds
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/lock_plan.yml"

- name: Carry out the plan, if there is nothing to go back to, as in a first run
  ansible.builtin.include_tasks: carry_out.yml
  when:
    - not __cluster_plan.is_watched
    - __cluster_plan.installs or __cluster_plan.prepares or __cluster_plan.changes or __cluster_plan.checks or 'health_command' in __cluster_plan.phases

- name: Carry out the plan in the same way, and take the change back if it does harm
  ansible.builtin.include_tasks: ../../cluster/tasks/transaction.yml
  when: __cluster_plan.is_watched

- name: End the work on this cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/end.yml"
