---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds or changes every cluster of the inventory, back ends first. A second run reports changed=0.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: "{{ query('steadfast.ha.cluster_hosts', 'all') }}"
    __target_is_site: true
    __site_layer: any
    __target_has_tags: true

- name: Elasticsearch
  ansible.builtin.import_playbook: elasticsearch.yml
  vars: {__site_layer: any}

- name: Redis Cluster
  ansible.builtin.import_playbook: redis_cluster.yml
  vars: {__site_layer: any}

- name: Pacemaker, unless it shares a host with Tomcats or their balancers
  ansible.builtin.import_playbook: pacemaker.yml
  vars: {__site_layer: back}

- name: Heartbeat, unless it shares a host with Tomcats or their balancers
  ansible.builtin.import_playbook: heartbeat.yml
  vars: {__site_layer: back}

- name: Tomcats and their balancers
  ansible.builtin.import_playbook: tomcat.yml
  vars: {__site_layer: any}

- name: Pacemaker in front of Tomcats
  ansible.builtin.import_playbook: pacemaker.yml
  vars: {__site_layer: front}

- name: Heartbeat in front of Tomcats
  ansible.builtin.import_playbook: heartbeat.yml
  vars: {__site_layer: front}

- name: Keepalived
  ansible.builtin.import_playbook: keepalived.yml
  vars: {__site_layer: any}

- name: Summary
  hosts: "{{ 'all' if ansible_limit is defined else 'localhost' }}"
  gather_facts: false
  tasks:
    - name: Show the result of each cluster
      steadfast.ha.site_verdict:
        title: site
      run_once: true
      tags: [always]
