---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Takes a snapshot, and waits until it is complete.
#   ansible-playbook steadfast.ha.elasticsearch_snapshot -e elasticsearch_repository=backup
- name: Snapshot of the Elasticsearch cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('elasticsearch') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Take a snapshot of the Elasticsearch indices
      ansible.builtin.include_role:
        name: steadfast.ha.elasticsearch
        tasks_from: snapshot
