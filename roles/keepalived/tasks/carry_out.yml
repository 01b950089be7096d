---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A change, from top to bottom.
- name: Carry out the plan, and stop on all hosts if one fails
  any_errors_fatal: true
  block:
    - name: Install keepalived, and test the new files with it
      ansible.builtin.include_tasks: install.yml
      when: __cluster_plan.installs

    - name: Open the ports, and make the settings of the machine
      ansible.builtin.include_tasks: ../../cluster/tasks/prepare.yml
      when: __cluster_plan.prepares

    - name: Start keepalived, or change one node at a time
      ansible.builtin.include_tasks: change.yml
      when: __cluster_plan.changes

    - name: Watch what the last steps have done
      ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
      when: __cluster_plan.watches

    - name: Check that clients are served
      ansible.builtin.include_tasks: ../../cluster/tasks/health.yml
      when: __cluster_plan.checks

    - name: Install steadfast-health, or update it, unless a transaction does that at its end
      steadfast.ha.health_command:
      when:
        - "'health_command' in __cluster_steps"
        - __cluster_is_watched is undefined
