---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run one turn
  when: inventory_hostname in __cluster_turn.hosts
  vars:
    cluster_turn: "{{ __cluster_turn.hosts[inventory_hostname] }}"
  block:
    - name: Change {{ __cluster_turn.name }}
      ansible.builtin.include_tasks: "{{ __cluster_shared_tasks if __cluster_task in __cluster_shared else __cluster_system_tasks }}/{{ __cluster_task }}.yml"
      loop: "{{ __cluster_turn.tasks }}"
      loop_control:
        loop_var: __cluster_task
  rescue:
    - name: Record why this turn has failed
      ansible.builtin.set_fact:
        __cluster_turn_error: >-
          at the task '{{ ansible_failed_task.name | default('unknown') }}': {{ ansible_failed_result.msg | default('no message') }}

# Every host fails. If only one did, and the caller rescued it, the others would go on to the next turn.
- name: Stop the rolling change
  ansible.builtin.fail:
    msg: >-
      STOPPED: the change of {{ __cluster_turn.name }}
      {{ 'failed ' ~ __cluster_errors | join('; ') ~ ' --' if __cluster_errors else 'did not finish, because a host failed or is unreachable.' }}
      {{ __cluster_progress }}
  vars:
    __cluster_errors: "{{ ansible_play_batch | map('extract', hostvars, '__cluster_turn_error') | select | unique | list }}"
  when: __cluster_errors | length > 0 or __cluster_turn.hosts | reject('in', ansible_play_hosts) | list | length > 0
