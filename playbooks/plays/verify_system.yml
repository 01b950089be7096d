---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Verifies the clusters of __site_system. No host fails here, so that the other systems on it are checked, too.
- name: Health of {{ __site_system | default('one system') }}
  # Without localhost, the run would end if no member can be reached.
  hosts: "{{ __site_patterns if __site_patterns == ['all:!all'] else __site_patterns + ['localhost'] }}"
  become: true
  gather_facts: false
  vars:
    __cluster_is_own_playbook: true
    __site_layer: any
    __site_patterns: "{{ query('steadfast.ha.cluster_hosts', __site_system | default('')) }}"
  tasks:
    - name: Verify the members
      when: inventory_hostname != 'localhost' or 'localhost' in query('ansible.builtin.inventory_hostnames', *__site_patterns)
      block:
        - name: Gather facts
          ansible.builtin.gather_facts:
          when: "'all' not in ansible_facts.gather_subset | default([])"

        - name: Run the health checks
          ansible.builtin.include_role:
            name: steadfast.ha.{{ __site_system }}
            tasks_from: verify
      rescue:
        - name: Record why the cluster is not healthy
          ansible.builtin.set_fact:
            __site_failed: "{{ __site_failed | default({}) | combine({__site_system: ansible_failed_result.msg | default('A task has failed above.')}) }}"
