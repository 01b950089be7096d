---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Apply the rolling change to the next node
  when: inventory_hostname in __cluster_turn.hosts
  # The next task stops the hosts of this cluster, and no others.
  any_errors_fatal: false
  vars:
    cluster_turn: "{{ __cluster_turn.hosts[inventory_hostname] }}"
  block:
    - name: Change {{ __cluster_turn.name }}
      ansible.builtin.include_tasks: "{{ __cluster_shared_tasks if __cluster_task in __cluster_shared else __cluster_system_tasks }}/{{ __cluster_task }}.yml"
      loop: "{{ __cluster_turn.tasks }}"
      loop_control:
        loop_var: __cluster_task
  rescue:
    - name: Record why the change of this node has failed
      ansible.builtin.set_fact:
        __cluster_failure: >-
          at the task '{{ ansible_failed_task.name | default('unknown') }}': {{ ansible_failed_result.msg | default('no message') }}

# Every host fails. If only one did, and the caller rescued it, the others would go on to the next turn.
- name: Stop the rolling change
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "STOPPED: the change of {{ __cluster_turn.name }} failed {{ __cluster_failures | join('; ') }} -- {{ __cluster_progress }}"
    __cluster_failures: "{{ __cluster_turn.hosts | steadfast.ha.cluster_failures(ansible_play_hosts, hostvars, cluster_system) }}"
  when: __cluster_failures | length > 0
