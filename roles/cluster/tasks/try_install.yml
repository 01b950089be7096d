---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Clear the recorded error of an earlier installation
  ansible.builtin.set_fact:
    __cluster_install_failed: false

- name: Install the cluster software before the network changes, if possible
  any_errors_fatal: false
  block:
    - name: Try to install the cluster software
      ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/{{ __cluster_task }}.yml"
      loop: "{{ __cluster_plan.tried_tasks }}"
      loop_control:
        loop_var: __cluster_task
  rescue:
    - name: Postpone the installation until the network has changed
      ansible.builtin.set_fact:
        __cluster_install_failed: true
