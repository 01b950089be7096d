---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set a timer that undoes the next steps
  steadfast.ha.node_apply:
    change: "{{ __cluster_steps.node_last_timer.change }}"
    step: timer
  when: "'node_last_timer' in __cluster_steps"

# A member that leaves talks to the others until it is stopped, and a daemon uses its former port until it restarts.
- name: Close the firewall for former members and ports
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes['last'] }}"
  when: "'node_last' in __cluster_steps"

- name: Confirm that Ansible is not cut off
  ansible.builtin.include_tasks: ../../cluster/tasks/confirm.yml
  vars:
    cluster_timer: "{{ __cluster_steps.node_last_timer }}"
  when: "'node_last_timer' in __cluster_steps"
