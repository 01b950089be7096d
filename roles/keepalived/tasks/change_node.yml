---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set a timer that undoes the next step
  steadfast.ha.node_apply:
    change: "{{ __cluster_steps.route_timer.change }}"
    step: timer
  when: "'route_timer' in __cluster_steps"

- name: Write the configuration
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let keepalived load the new configuration
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"

- name: Confirm that Ansible is not cut off
  ansible.builtin.include_tasks: ../../cluster/tasks/confirm.yml
  vars:
    cluster_timer: "{{ __cluster_steps.route_timer }}"
  when: "'route_timer' in __cluster_steps"
