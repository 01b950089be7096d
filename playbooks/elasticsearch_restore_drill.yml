---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Proves that the newest snapshot can be restored: beside the live indices, under other names, and removed again. It needs as much
# disk as the indices without their copies take.
#   ansible-playbook steadfast.ha.elasticsearch_restore_drill -e elasticsearch_repository=backup
- name: Restore drill of the Elasticsearch cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('elasticsearch') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Restore a snapshot as a test
      ansible.builtin.include_role:
        name: steadfast.ha.elasticsearch
        tasks_from: restore_drill
