---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set names, firewall, clock, kernel, watchdog and SELinux, as far as the plan names them
  ansible.builtin.import_tasks: ../../cluster/tasks/configure_node.yml

- name: Check that these settings are in force
  ansible.builtin.include_tasks: ../../cluster/tasks/check_node.yml
  when: __cluster_plan.node.checks_health

- name: Repeat the checks that had to wait for names or ports
  ansible.builtin.include_tasks: ../../cluster/tasks/make_plan.yml
  vars:
    cluster_done: settings
  when: __cluster_plan.retests_after_settings
