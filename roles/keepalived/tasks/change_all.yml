---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Set a timer that undoes the next step
  steadfast.ha.node_apply:
    change: "{{ __cluster_steps.route_timer.change }}"
    step: timer
  when: "'route_timer' in __cluster_steps"

# In the plan: reload, all at once.
- name: Reload on all nodes at the same moment
  ansible.builtin.include_tasks: synchronized_reload.yml
  when: "'reload_together' in __cluster_steps"

- name: Write the configuration
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let keepalived load the new configuration
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"

- name: Check that the new routes and rules have not cut Ansible off
  ansible.builtin.include_tasks: reconnect.yml
  when: "'reconnect' in __cluster_steps"

- name: Watch what the new routes and rules have done
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_routes
  when: "'watch_routes' in __cluster_plan.phases"
