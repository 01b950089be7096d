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

- name: Connect again; a node that is cut off returns when its timer has run
  ansible.builtin.wait_for_connection:
    timeout: "{{ __cluster_steps.reconnect.guard.seconds + 120 }}"
  when: "'reconnect' in __cluster_steps"
