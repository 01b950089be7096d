---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The files of a host depend on all members. So those that are not in the batch are read, and never changed.
- name: Read the members that are not in the batch
  vars:
    __cluster_lost: "{{ ansible_play_hosts_all | reject('in', ansible_play_hosts) | list }}"
    __cluster_others: "{{ __cluster_stage.others | select('in', groups.all) | reject('in', __cluster_lost) | list }}"
  block:
    - name: Gather the facts of the other members
      steadfast.ha.cluster_facts:
      delegate_to: "{{ __cluster_other }}"
      delegate_facts: true
      loop: "{{ __cluster_others }}"
      loop_control:
        loop_var: __cluster_other
      register: __cluster_facts
      run_once: true

    - name: Check the variables of the other members
      steadfast.ha.cluster_params:
        system: "{{ __cluster_stage.system }}"
      delegate_to: "{{ __cluster_other }}"
      loop: "{{ __cluster_facts.results | default([]) | rejectattr('is_down') | map(attribute='__cluster_other') | list }}"
      loop_control:
        loop_var: __cluster_other
      register: __cluster_other_params
      run_once: true

    - name: Read the state of the other members
      steadfast.ha.cluster_state:
        system: "{{ __cluster_stage.system }}"
      delegate_to: "{{ __cluster_other }}"
      loop: "{{ __cluster_others }}"
      loop_control:
        loop_var: __cluster_other
      register: __cluster_other_state
      run_once: true
