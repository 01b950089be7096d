---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Reload on all nodes at the same moment
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/synchronized_reload.yml"
  when: __keepalived_node.action == 'reload'

- name: Write the configuration, and start or restart the daemon
  ansible.builtin.include_tasks: "{{ __keepalived_tasks }}"
  loop:
    - "{{ __cluster_system_tasks }}/apply.yml"
    - "{{ __cluster_shared_tasks }}/load.yml"
  loop_control:
    loop_var: __keepalived_tasks
  when: __keepalived_node.action in ['start', 'restart']
