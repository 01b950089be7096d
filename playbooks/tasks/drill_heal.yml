---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Undoes what is broken after it has been measured; the way back is not part of the measurement. To measure it, make it
# a drill of its own: heal, service_start or power_on with target 'last'.

- name: Heal what is broken
  steadfast.ha.failover_fault:
    id: "{{ item.id }}"
    state: healed
  delegate_to: "{{ item.host }}"
  become: "{{ __drill_become and item.host != 'localhost' }}"
  loop: "{{ __drill_broken }}"
  loop_control:
    label: "{{ item.id }}"

- name: Note that nothing is broken any more
  ansible.builtin.set_fact:
    __drill_broken: []

- name: Wait until the node is back
  ansible.builtin.include_tasks: drill_wait.yml
  vars:
    __drill_wait_command: "{{ drill_healthy_command | default(drill_settled_command | default('true')) }}"
    __drill_has_command: "{{ lookup('ansible.builtin.varnames', '^drill_(healthy|settled)_command$') | length > 0 }}"
    __drill_wait_hosts: "{{ __drill_nodes }}"
    __drill_wait_for: healthy again
  when: __drill_through | bool
