---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run that finds no host must not look like a success. No task here connects to a host.
# Only after a first play does Ansible show the variables of the hosts to the pattern of the next one.
- name: Check the inventory
  # --limit would skip a play for localhost.
  hosts: "{{ 'all' if ansible_limit is defined else 'localhost' }}"
  gather_facts: false
  tasks:
    - name: Check that the playbook has hosts
      steadfast.ha.cluster_target:
        patterns: "{{ [__target] | flatten }}"
        hosts: "{{ query('ansible.builtin.inventory_hostnames', *([__target] | flatten)) }}"
        is_single: "{{ __target_is_single | default(false) }}"
        has_tags: "{{ __target_has_tags | default(false) }}"
        is_site: "{{ __target_is_site | default(false) }}"
      run_once: true
      # A site need not have every system.
      when: __site_layer is undefined or __target_is_site is defined
      tags: [always]
