---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The end of a playbook that does not end with the role. Each node judges the cluster alone.
# It needs pacemaker_variables.yml before it.

- name: Wait until the cluster is healthy
  steadfast.ha.pacemaker_info:
    wait: "{{ ansible_check_mode | ternary(0, 30) }}"
    absent: "{{ __playbook.variables.pacemaker_absent_members | default([]) + operation_offline | default([]) }}"
    tolerates: [failures, maintenance, probes, takeover]
    layout:
      config_dir: "{{ __playbook.variables.pacemaker_config_dir | default(omit) }}"
      cib_dir: "{{ __playbook.variables.pacemaker_cib_dir | default(omit) }}"
      user: "{{ __playbook.variables.pacemaker_user | default(omit) }}"
      services: "{{ __playbook.variables.pacemaker_services | default(omit) }}"
  register: operation_state

- name: Check the health of the cluster
  steadfast.ha.cluster_health:
    system: pacemaker
    state: "{{ operation_state }}"
  register: operation_health
  vars:
    operation_running: "{{ ansible_play_hosts | map('extract', hostvars, 'operation_state') | selectattr('running') | list }}"
  when:
    # A node that was stopped by hand knows nothing of the others.
    - not (operation_state.manual_stop and operation_running | length > 0)
    - inventory_hostname == ansible_play_hosts[0] or operation_state.problems | length > 0

- name: Collect the problems of all hosts
  ansible.builtin.set_fact:
    operation_failures: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'operation_health') | reject('skipped') | rejectattr('verdict', 'eq', 'healthy') | list }}

- name: Stop if the cluster is not healthy
  steadfast.ha.cluster_stop:
    msg: "{{ operation_failures[0].msg }}"
  when: operation_failures | length > 0 and not ansible_check_mode

- name: Show where the resources run
  steadfast.ha.cluster_verdict:
    title: pacemaker
    msg: "{{ ansible_play_hosts | map('extract', hostvars, 'operation_health') | reject('skipped') | map(attribute='msg') | first | default('') }}"
    release: "{{ ansible_play_hosts_all }}"
  run_once: true
