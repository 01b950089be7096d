---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Waits until __drill_wait_hosts are healthy by the rules of ha_system: the same that its role and its verify use.

- name: Read the states, and wait until {{ __drill_wait_for ~ ' (' ~ ha_system | steadfast.ha.load_system ~ ')' }}
  steadfast.ha.cluster_state:
    system: "{{ ha_system }}"
    wait: "{{ __drill_seconds }}"
    absent: "{{ __drill_nodes | reject('in', __drill_wait_hosts) | list }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"
  loop: "{{ __drill_wait_hosts }}"
  register: __drill_states

- name: Check the health of the cluster
  steadfast.ha.cluster_health:
    system: "{{ ha_system }}"
    results: "{{ __drill_states.results }}"
    is_partial: "{{ __drill_wait_hosts | length < __drill_nodes | length }}"
    last: "{{ __drill_health | default({}) }}"
  register: __drill_health
  failed_when: __drill_health.verdict | default('unhealthy') == 'unhealthy'

- name: Check again
  ansible.builtin.include_tasks: drill_health.yml
  when: __drill_health.verdict == 'again'
