---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set a timer that undoes the next steps
  steadfast.ha.node_apply:
    change: "{{ __cluster_steps.node_timer.change }}"
    step: timer
  when: "'node_timer' in __cluster_steps"

- name: Configure the node
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes[item] }}"
  loop: "{{ __cluster_steps.node_settings.changes }}"
  loop_control:
    label: "{{ __cluster_files.node.config.changes[item].action }}"
  when: "'node_settings' in __cluster_steps"

- name: Confirm that Ansible is not cut off
  ansible.builtin.include_tasks: ../../cluster/tasks/confirm.yml
  vars:
    cluster_timer: "{{ __cluster_steps.node_timer }}"
  when: "'node_timer' in __cluster_steps"
