---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fails masters over, one after the other, until no machine has more than its share.
#   ansible-playbook steadfast.ha.redis_cluster_spread
- name: Spread masters over machines
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('redis_cluster') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Spread masters over machines
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars:
        redis_cluster_state: spread
