---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write a document before the rename
  hosts: node1
  gather_facts: false
  tasks:
    - name: Send the request
      ansible.builtin.uri:
        url: "{{ scenario_url }}/prices/_doc/1"
        method: PUT
        body: {price: 4.25}
        body_format: json
        status_code: [200, 201]

- name: Rename the cluster and turn security on, by a full restart
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    <<: &secured
      elasticsearch_cluster_name: search-prod
      elasticsearch_security_enabled: true
      elasticsearch_ca_dir: "{{ scenario_proof }}/authority"
      elasticsearch_password: "{{ scenario_weak_password }}"
      elasticsearch_keystore: {bootstrap.password: "{{ scenario_weak_password }}"}

- name: Add a name to the certificates
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: &named
    <<: *secured
    elasticsearch_certificate_names: [search.example.test]

- name: Add a new CA on the controller
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_rotate
  vars: {<<: *named, ha_secrets: ca}

- name: Revoke the former CA
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_rotate
  vars: {<<: *named, ha_secrets: ca, ha_revoke: true}

- name: Connect with the new name
  hosts: node1
  gather_facts: false
  module_defaults:
    ansible.builtin.uri: &login
      ca_path: /etc/elasticsearch/certs/ca.crt
      force_basic_auth: true
      url_username: elastic
      url_password: "{{ scenario_weak_password }}"
  tasks:
    - name: Add the name to /etc/hosts
      ansible.builtin.lineinfile:
        path: /etc/hosts
        line: 127.0.0.1 search.example.test
        unsafe_writes: true

    - name: Read a document that was written before the rename
      ansible.builtin.uri:
        url: https://search.example.test:9200/prices/_doc/1
      register: scenario_response
      until: scenario_response.status == 200
      retries: 60
      delay: 1

    - name: Remove the replicas
      ansible.builtin.uri:
        url: https://search.example.test:9200/*,-.*/_settings?allow_no_indices=true
        method: PUT
        body: {number_of_replicas: 0}
        body_format: json

- name: Remove two of three nodes
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    <<: *named
    elasticsearch_leaving: [node2, node3]

- name: Create an index on the single node
  hosts: node1
  gather_facts: false
  tasks:
    - name: Create the index with the default of one replica
      ansible.builtin.uri:
        <<: *login
        url: https://localhost:9200/orders
        method: PUT

- name: Give the yellow single node another heap
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: &single
    <<: *named
    target: node1
    elasticsearch_members: [node1]
    elasticsearch_heap: 300m

- name: Verify the single node
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
  vars: *single
