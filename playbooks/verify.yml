---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Checks every cluster of the inventory, also after one has failed, and ends with one table. It changes nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: "{{ query('steadfast.ha.cluster_hosts', 'all') }}"
    __target_is_site: true
    __site_layer: any

- name: Verify elasticsearch
  ansible.builtin.import_playbook: plays/verify_system.yml
  vars: {__site_system: elasticsearch}

- name: Verify redis_cluster
  ansible.builtin.import_playbook: plays/verify_system.yml
  vars: {__site_system: redis_cluster}

- name: Verify pacemaker
  ansible.builtin.import_playbook: plays/verify_system.yml
  vars: {__site_system: pacemaker}

- name: Verify heartbeat
  ansible.builtin.import_playbook: plays/verify_system.yml
  vars: {__site_system: heartbeat}

- name: Verify tomcat
  ansible.builtin.import_playbook: plays/verify_system.yml
  vars: {__site_system: tomcat}

- name: Verify keepalived
  ansible.builtin.import_playbook: plays/verify_system.yml
  vars: {__site_system: keepalived}

- name: Health of all clusters
  hosts: "{{ 'all' if ansible_limit is defined else 'localhost' }}"
  gather_facts: false
  tasks:
    - name: Show the result of each cluster
      steadfast.ha.site_verdict:
        title: verify
      register: __site_verdict
      run_once: true

    - name: Save the result for AWX and for the JSON output
      ansible.builtin.set_stats:
        data:
          ha_result: {verb: verify, clusters: "{{ __site_verdict.clusters }}"}
        aggregate: false
      run_once: true

    - name: Fail if a cluster has failed
      steadfast.ha.cluster_verdict:
        error: "{{ __site_verdict.error }}"
      run_once: true
