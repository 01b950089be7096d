---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One drill: healthy before, probes on, fault, recovery as the client sees it, verdict.

# Commands may be templates with 'node' in them, which only has a value where they run. So their names are looked up
# here, not their values: an undefined 'node' would make them count as undefined.
- name: Ask who holds the service
  ansible.builtin.include_tasks: drill_holder.yml
  when:
    - lookup('ansible.builtin.varnames', '^drill_(holder_command|vip)$') | length > 0
      or (ha_system is defined and __drill_step.target in ['holder', 'other'])
    # While it is cut in two, a pair may have two holders, which healing is to end.
    - __drill_step.fault != 'heal'

- name: Choose the target
  ansible.builtin.set_fact:
    __drill_target: >-
      {{ {'holder': __drill_holder, 'last': __drill_last_target,
          'other': __drill_nodes | reject('equalto', __drill_holder) | first | default('') if __drill_holder else ''}
         .get(__drill_step.target, __drill_step.target) }}
    __drill_run_id: "{{ __drill_series_id }}-{{ __drill_index + 1 }}-{{ __drill_step.fault }}"
  vars:
    __drill_holder: "{{ __drill_holders | default([]) | first | default('') }}"

- name: Say where the fault happens, and what the drill after this one does
  ansible.builtin.set_fact:
    __drill_fault_host: "{{ __drill_power_host if __drill_step.fault in ['power_off', 'power_on'] else __drill_target }}"
    __drill_returns_next: "{{ (__drill_steps[__drill_index + 1] | default({})).fault | default('') in __drill_returns }}"
    __drill_notes: []
    __drill_through: false

- name: Refuse when the target is not known
  ansible.builtin.assert:
    that: __drill_target in __drill_nodes
    fail_msg: >-
      Nobody knows which node {{ __drill_step.target }} is. With target 'holder' or 'other', one node must hold the service
      (ha_system, drill_vip or drill_holder_command tells who does); with 'last', a drill must have gone before.
    quiet: true

- name: Refuse when the cluster is not healthy before the drill
  ansible.builtin.include_tasks: drill_wait.yml
  vars:
    __drill_wait_command: "{{ drill_healthy_command | default('') }}"
    # The node that is about to come back cannot be healthy yet.
    __drill_wait_hosts: >-
      {{ __drill_nodes | reject('in', [__drill_target] if __drill_step.fault in __drill_returns else []) | list }}
    __drill_wait_for: healthy before the drill
    __drill_has_command: "{{ lookup('ansible.builtin.varnames', '^drill_healthy_command$') | length > 0 }}"
  when: ha_system is defined or __drill_has_command | bool

- name: Compare clocks
  ansible.builtin.include_tasks: drill_clocks.yml

- name: Ask what is being drilled
  ansible.builtin.include_tasks: drill_about.yml
  when: lookup('ansible.builtin.varnames', '^drill_about_command$') | length > 0

- name: Say what would be broken
  ansible.builtin.include_tasks: drill_fault.yml
  when: ansible_check_mode

- name: Measure
  when: not ansible_check_mode
  block:
    - name: Start probing
      steadfast.ha.failover_probe:
        run_id: "{{ __drill_run_id }}"
        probes: "{{ drill_probes }}"
        max_seconds: "{{ drill_max_seconds | default(__drill_seconds | int * 3) }}"
      delegate_to: "{{ __drill_client }}"
      become: "{{ __drill_become }}"

    - name: Refuse when the client does not see a healthy service
      steadfast.ha.failover_probe:
        run_id: "{{ __drill_run_id }}"
        state: steady
        steady_ms: "{{ __drill_lead_ms }}"
        timeout: "{{ __drill_seconds }}"
      delegate_to: "{{ __drill_client }}"
      become: "{{ __drill_become }}"

    - name: "Break it: {{ __drill_step.fault ~ ' on ' ~ __drill_target }}"
      ansible.builtin.include_tasks: drill_fault.yml

    - name: Wait until the cluster has settled
      ansible.builtin.include_tasks: drill_wait.yml
      vars:
        __drill_wait_command: "{{ __drill_step.settled_command | default(drill_settled_command | default('')) }}"
        __drill_wait_hosts: >-
          {{ __drill_nodes | reject('in', [] if __drill_step.fault in __drill_returns else [__drill_target]) | list }}
        __drill_wait_for: settled after the fault
        __drill_has_command: "{{ 'settled_command' in __drill_step or lookup('ansible.builtin.varnames', '^drill_settled_command$') | length > 0 }}"
      when: ha_system is defined or __drill_has_command | bool

    - name: Wait until the client has been answered without a gap for a while
      steadfast.ha.failover_probe:
        run_id: "{{ __drill_run_id }}"
        state: steady
        steady_ms: "{{ __drill_steady_ms }}"
        timeout: "{{ __drill_seconds }}"
      delegate_to: "{{ __drill_client }}"
      become: "{{ __drill_become }}"
      register: __drill_steady
      # A service that does not come back is a result, and the report says so.
      failed_when: false

    - name: Ask the node what became of the fault
      ansible.builtin.include_tasks: drill_told.yml
      when: __drill_step.fault != 'heal'

    - name: Sum up and judge
      ansible.builtin.include_tasks: drill_judge.yml

    - name: Say that the measurement is complete
      ansible.builtin.set_fact:
        __drill_through: true

    - name: Heal
      ansible.builtin.include_tasks: drill_heal.yml
      when:
        - __drill_step.fault not in __drill_returns
        - __drill_step.heal | default(drill_heal | default(not __drill_returns_next)) | bool
  always:
    - name: Heal when the drill came to a bad end
      ansible.builtin.include_tasks: drill_heal.yml
      when: not __drill_through | bool

    - name: Stop probing
      steadfast.ha.failover_probe:
        run_id: "{{ __drill_run_id }}"
        state: stopped
      delegate_to: "{{ __drill_client }}"
      become: "{{ __drill_become }}"
      failed_when: false
