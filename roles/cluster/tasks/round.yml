---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Lock the cluster, read the nodes, and print the plan
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/plan.yml"

- name: Carry out the plan, and end the play if one host fails
  any_errors_fatal: true
  block:
    - name: Run the tasks of the verb
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/operate.yml"
      when: __cluster_plan.changes and 'uninstall' not in __cluster_plan.phases

    - name: Remove what the role has added
      ansible.builtin.include_tasks: ../../cluster/tasks/uninstall.yml
      when: "'uninstall' in __cluster_steps"

    - name: Watch what the last steps have done
      ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
      when: __cluster_plan.watches

    - name: Check that clients are served
      ansible.builtin.include_tasks: ../../cluster/tasks/health.yml
      when: __cluster_plan.checks

- name: Go on with the next round, if the plan has one
  ansible.builtin.include_tasks: ../../cluster/tasks/next_round.yml
  when: "'next_round' in __cluster_plan.phases"
