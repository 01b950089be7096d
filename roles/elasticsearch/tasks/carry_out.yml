---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A change, from top to bottom.
- name: Carry out the plan, and stop on all hosts if one fails
  any_errors_fatal: true
  block:
    - name: Install the user, Java, the downloads and the certificates
      ansible.builtin.include_tasks: install.yml
      when: __cluster_plan.installs

    - name: Test the new files before a setting of the machine changes
      ansible.builtin.include_tasks: test_first.yml
      when: __cluster_plan.prepares

    - name: Open the ports, and make the settings of the machine
      ansible.builtin.include_tasks: ../../cluster/tasks/prepare.yml
      when: __cluster_plan.prepares

    - name: Change the nodes
      module_defaults:
        group/steadfast.ha.elasticsearch: "{{ __elasticsearch_login }}"
      block:
        - name: Test the new files, and start the nodes or change one at a time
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
