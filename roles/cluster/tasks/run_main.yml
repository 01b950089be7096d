---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the cluster, and plan the change
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"

- name: Carry out the plan
  vars:
    __cluster_main_plan: "{{ lookup('ansible.builtin.vars', '__' ~ __cluster_stage.system ~ '_plan') }}"
  block:
    - name: Install packages, users and support files
      ansible.builtin.include_role:
        name: steadfast.ha.cluster
        rolespec_validate: false
      vars:
        cluster_system: "{{ __cluster_stage.system }}"
        cluster_tasks: "{{ __cluster_main_plan.install_tasks }}"
      when: "'install' in __cluster_stage.tags and __cluster_main_plan.install_tasks | length > 0"

    - name: Update the firewall after the installation
      ansible.builtin.import_tasks: "{{ role_path | dirname }}/node/tasks/update_firewall.yml"
      when: "'install' in __cluster_stage.tags and __cluster_main_plan.install_tasks | length > 0 and not ansible_check_mode"

    - name: Apply the configuration, and check the health of the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.cluster
        rolespec_validate: false
      vars:
        cluster_system: "{{ __cluster_stage.system }}"
        cluster_tasks: "{{ __cluster_main_plan.tasks }}"
      when: "'config' in __cluster_stage.tags and __cluster_main_plan.tasks | length > 0"

- name: Record the result, and release the lock
  steadfast.ha.cluster_result:
    system: "{{ __cluster_stage.system }}"
  register: __cluster_result
  run_once: true
