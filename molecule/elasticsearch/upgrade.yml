---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A new cluster of the major version before, with TLS, users and a plugin. Then a rolling upgrade under writes, and a power loss.
- name: Remove the cluster
  ansible.builtin.import_playbook: remove.yml

- name: Form a secured cluster of the version before
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    <<: &secured
      elasticsearch_plugins: "{{ scenario_plugins }}"
      elasticsearch_security_enabled: true
      elasticsearch_ca_dir: "{{ scenario_proof }}/authority"
      elasticsearch_password: "{{ scenario_password }}"
      elasticsearch_keystore: {bootstrap.password: "{{ scenario_password }}"}
      elasticsearch_security_roles: "{{ scenario_roles }}"
      elasticsearch_users: "{{ scenario_users }}"
    elasticsearch_version: "{{ scenario_previous.version }}"
    elasticsearch_source: {file: "{{ scenario_previous.path }}", checksum: "{{ scenario_previous.checksum }}"}

- name: Log in before the upgrade
  ansible.builtin.import_playbook: client_login.yml
  vars: {scenario_record: before-upgrade}

- name: Watch an upgrade
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: upgrade, watch_probe_options: "{{ scenario_probe_login }}"}

- name: Create an index during the upgrade
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Wait for the first upgraded node, in the background
      ansible.builtin.command:
        argv: "{{ ['systemd-run', 'python3', '-c', scenario_index_script] + addresses }}"
      vars:
        addresses: "{{ groups.elasticsearch | map('extract', hostvars, ['lab_addresses', 'service']) | list }}"
      changed_when: true

- name: Upgrade to the next major version
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: *secured

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: upgrade
    watch_title: An upgrade
    watch_text: "From {{ scenario_previous.version }} to {{ scenario_archive.version }}, one node after the other"
    watch_budgets: "{{ scenario_planned }}"

- name: Check the upgraded cluster
  hosts: node1
  gather_facts: false
  vars:
    scenario_url: https://localhost:9200
  module_defaults:
    ansible.builtin.uri:
      ca_path: /etc/elasticsearch/certs/ca.crt
      force_basic_auth: true
      url_username: elastic
      url_password: "{{ scenario_password }}"
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Check the versions, the plugin, the new index and the old documents
          requests:
            - {path: "_cat/nodes?h=version", pattern: '({{ scenario_archive.version }}\s+){3}'}
            - {path: "_cat/plugins?h=version", pattern: '({{ scenario_archive.version }}\s+){3}'}
            - {method: POST, path: _analyze, body: {tokenizer: standard, filter: [lab_reverse], text: live}, pattern: evil}
            - {path: _cat/indices/late, pattern: green}
            - {path: orders-1/_count, pattern: '"count":3,'}

- name: Lose the elected master
  ansible.builtin.import_playbook: power_loss.yml

- name: Log in after the upgrade
  ansible.builtin.import_playbook: client_login.yml
  vars: {scenario_record: after-upgrade}

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: *secured
