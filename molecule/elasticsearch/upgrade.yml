---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A rolling upgrade under writes. Each node gets the new plugin and keeps its data.
- name: Watch an upgrade
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: upgrade}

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

- name: Upgrade to the next version
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_version: "{{ scenario_next.version }}"
    elasticsearch_plugins: "{{ scenario_plugins }}"
    elasticsearch_source: {file: "{{ scenario_next.path }}", checksum: "{{ scenario_next.checksum }}"}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: upgrade
    watch_title: An upgrade
    watch_text: The next version on one node after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Check the upgraded cluster
  hosts: node1
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Check the versions, the new index and an old document
          requests:
            - {path: "_cat/nodes?h=version", pattern: '({{ scenario_next.version }}\s+){3}'}
            - {path: "_cat/plugins?h=version", pattern: '({{ scenario_next.version }}\s+){3}'}
            - {path: _cat/indices/late, pattern: green}
            - {path: prices/_doc/1, pattern: "4.25"}
