---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For the phase remove_members.
# See STOP_MARK in host/systemd.py. If the node becomes a member again, that run starts it.
- name: Record that this run stops former members
  ansible.builtin.file:
    path: /run/steadfast-stopped-{{ __cluster_steps.remove_members.service_name }}.service
    state: touch
    mode: "0644"
  delegate_to: "{{ item.host }}"
  loop: "{{ __cluster_steps.remove_members.members }}"
  loop_control:
    label: "{{ item.name }}"
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false

# This comes first: a daemon that no longer hears the members would take their addresses.
# Each member runs the task, because with run_once an unreachable node would end the play without a message.
- name: Stop the daemon on former members
  ansible.builtin.systemd_service:
    name: "{{ __cluster_steps.remove_members.service_name }}"
    state: stopped
    enabled: false
  delegate_to: "{{ item.host }}"
  loop: "{{ __cluster_steps.remove_members.members }}"
  loop_control:
    label: "{{ item.name }}"
  register: __cluster_stopped
  ignore_unreachable: true
  # Otherwise an unreachable host ends the play here, with success.
  any_errors_fatal: false
  failed_when: false

- name: Report former members that were not stopped
  vars:
    __cluster_not_stopped: "{{ __cluster_stopped.results | rejectattr('state', 'defined') | map(attribute='item') | list }}"
    __cluster_running: "{{ __cluster_not_stopped | selectattr('state', 'equalto', 'active') | map(attribute='name') | list }}"
    __cluster_stop_command: systemctl disable --now {{ __cluster_steps.remove_members.service_name }}
  when: __cluster_not_stopped | length > 0
  block:
    - name: Fail if a former member still runs
      ansible.builtin.fail:
        msg: >-
          {{ __cluster_running | join(', ') }}: no longer a member, but {{ __cluster_stage.system }} runs there and could not be stopped from here. It would
          take the addresses, too. The configuration of the members was not changed. Run '{{ __cluster_stop_command }}' there, then run this again.
      when: __cluster_running | length > 0

    - name: Warn about former members that were not reached
      ansible.builtin.debug:
        msg: >-
          {{ __cluster_not_stopped | map(attribute='name') | join(', ') }}: no longer a member, and {{ __cluster_stage.system }} could not be stopped there.
          If it runs or starts again, it takes the addresses, too. Run '{{ __cluster_stop_command }}' there.
      run_once: true

- name: Remove the secrets from former members
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_secrets.yml
  when: "'remove_secrets' in __cluster_steps"
