---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the holder in the states of the nodes
  when: __drill_holder_by_state | bool
  block:
    - name: Read the state of every node
      steadfast.ha.cluster_state:
        system: "{{ ha_system }}"
      delegate_to: "{{ item }}"
      become: "{{ __drill_become }}"
      loop: "{{ __drill_nodes | reject('in', __drill_off_nodes) | list }}"
      register: __drill_states
      ignore_unreachable: true

    - name: Find the holder
      steadfast.ha.cluster_health:
        system: "{{ ha_system }}"
        results: "{{ __drill_states.results | selectattr('problems', 'defined') | list }}"
        is_partial: true
        address: "{{ drill_vip | default('') }}"
      register: __drill_health

# An operator's command may be a pipeline, so it needs a shell.
- name: Ask every node whether it holds the service # noqa: command-instead-of-shell
  ansible.builtin.shell:
    cmd: "{{ drill_holder_command | default('test -n \"$(ip -o address show to ' ~ (drill_vip | default('')) ~ ')\"') }}"
  vars:
    node: "{{ item }}"
  environment:
    NODE: "{{ item }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"
  loop: "{{ __drill_nodes | reject('in', __drill_off_nodes) | list }}"
  register: __drill_asked
  changed_when: false
  check_mode: false
  # rc 1 is the answer "no"; a node that is off holds nothing.
  failed_when: false
  ignore_unreachable: true
  when: not __drill_holder_by_state | bool

- name: Note who holds it
  ansible.builtin.set_fact:
    __drill_holders: >-
      {{ __drill_health.holders if __drill_holder_by_state | bool
         else __drill_asked.results | selectattr('rc', 'defined') | selectattr('rc', 'equalto', 0) | map(attribute='item') | list }}

- name: Refuse when it is not exactly one node
  ansible.builtin.assert:
    that: __drill_holders | length == 1
    fail_msg: >-
      {{ __drill_holders | length }} nodes hold the service ({{ __drill_holders | join(', ') }}), it must be one. With several addresses, set drill_vip.
    quiet: true
