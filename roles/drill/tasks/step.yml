---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Start the probes on the client
  steadfast.ha.drill_step:
    phase: probe
  loop: "{{ query('steadfast.ha.drill_pending', 'probe') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Start the fault
  steadfast.ha.drill_step:
    phase: break
  loop: "{{ query('steadfast.ha.drill_pending', 'break') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Run drill_rejoin_playbook, if the node needs a rebuild
  steadfast.ha.drill_step:
    phase: rejoin
  loop: "{{ query('steadfast.ha.drill_pending', 'rejoin') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Wait until the nodes have settled
  steadfast.ha.drill_step:
    phase: settle
  loop: "{{ query('steadfast.ha.drill_pending', 'settle') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Wait until the client is served, and remove the probes
  steadfast.ha.drill_step:
    phase: collect
  loop: "{{ query('steadfast.ha.drill_pending', 'collect') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Look for the cause, if the client is not served
  steadfast.ha.drill_step:
    phase: inspect
  loop: "{{ query('steadfast.ha.drill_pending', 'inspect') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Heal the fault, unless the next drill does
  steadfast.ha.drill_step:
    phase: heal
  loop: "{{ query('steadfast.ha.drill_pending', 'heal') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Check the cluster after the fault
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/check.yml"

- name: Compare the measured outage with its budget
  steadfast.ha.drill_step:
    phase: judge
