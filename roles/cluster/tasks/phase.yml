---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Lock the cluster, read the nodes, and print the plan
  ansible.builtin.import_tasks: "{{ role_path }}/../cluster/tasks/plan.yml"

- name: Carry out the plan, and end the play if one host fails
  any_errors_fatal: true
  block:
    - name: Run the tasks of the verb
      ansible.builtin.include_tasks:
        file: "{{ '../../cluster/tasks/uninstall.yml' if __cluster_verb == 'uninstall' else 'operate.yml' }}"
      when: __cluster_plan.changes

    - name: Check that clients are served
      ansible.builtin.include_tasks: ../../cluster/tasks/health.yml
      when: __cluster_plan.checks

- name: Go on with the next phase, if the plan has one
  ansible.builtin.include_tasks: ../../cluster/tasks/next_phase.yml
  when: __cluster_plan.next_phase | length > 0
