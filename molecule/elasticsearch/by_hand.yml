---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What an operator has switched stays so, and verify asks from another node.

- name: Close the port of a node to the others
  hosts: node2
  gather_facts: false
  tasks:
    - name: Drop the requests before the chains that the role node looks at
      ansible.builtin.command:
        argv:
          - nft
          - add table inet scenario; add chain inet scenario first { type filter hook prerouting priority 0; };
            add rule inet scenario first iifname != lo tcp dport 9200 drop
      changed_when: true

    - name: Expect that verify fails
      ansible.builtin.include_tasks: ../lab/tasks/run_playbook.yml
      vars:
        scenario_arguments: [steadfast.ha.elasticsearch_verify]
        scenario_passes: false
        scenario_once: "clients are not served: node3 does not reach port 9200 of node2"

    - name: Let them in again
      ansible.builtin.command: nft delete table inet scenario
      changed_when: true

- name: Ask for data in RAM, and damage a file
  hosts: node1
  gather_facts: false
  tasks:
    - name: Expect that a data directory in RAM is refused
      ansible.builtin.include_tasks: ../lab/tasks/run_playbook.yml
      vars:
        scenario_arguments: [steadfast.ha.elasticsearch, --extra-vars=elasticsearch_data_dir=/run/esdata]
        scenario_passes: false
        scenario_once: /run/esdata is in RAM

    - name: Damage the file of the settings
      ansible.builtin.shell: "echo 'bad: [' >> /etc/elasticsearch/elasticsearch.yml"
      changed_when: true

    - name: Expect that verify warns of that file
      ansible.builtin.include_tasks: ../lab/tasks/run_playbook.yml
      vars:
        scenario_arguments: [steadfast.ha.elasticsearch_verify]
        scenario_passes: true
        scenario_once: is damaged, so the node may not start again

    - name: Repair the file
      ansible.builtin.lineinfile:
        path: /etc/elasticsearch/elasticsearch.yml
        line: "bad: ["
        state: absent

- name: Stop a node by hand
  hosts: node3
  gather_facts: false
  tasks:
    - name: Stop it
      ansible.builtin.systemd_service:
        name: elasticsearch.service
        state: stopped

    - name: Expect that verify warns
      ansible.builtin.include_tasks: ../lab/tasks/run_playbook.yml
      vars:
        scenario_arguments: [steadfast.ha.elasticsearch_verify]
        scenario_passes: true
        scenario_once: "node3: elasticsearch.service was stopped by hand and stays stopped"

- name: Change its files
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_limit_nproc: "{{ 5000 if inventory_hostname == 'node3' else 4096 }}"

- name: Start the node by hand
  hosts: node3
  gather_facts: false
  tasks:
    - name: Start it, and fail if it ran or lacks the change
      ansible.builtin.systemd_service:
        name: elasticsearch.service
        state: started
      register: scenario_start
      failed_when: scenario_start is failed or scenario_start.status.ActiveState != 'inactive' or scenario_start.status.LimitNPROC != '5000'

    - name: Wait until it is back
      steadfast.ha.elasticsearch_info:
        wait: 180
        fail_on_problems: true

- name: Take a vote, keep shards off a node, and block an index
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: POST, path: "_cluster/voting_config_exclusions?node_names=node2"}
      - {method: PUT, path: _cluster/settings, body: {transient: {cluster.routing.allocation.exclude._name: node4}}}
      - {method: PUT, path: archive, body: {settings: {index.blocks.write: true}}}

- name: Remove another node
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_leaving: [node3]
    elasticsearch_allow_data_move: true

- name: Bring it back
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch

- name: Find all three, and take them back
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {path: "_cluster/state/metadata?filter_path=**.voting_config_exclusions", pattern: node2}
      - {path: _cluster/settings, pattern: node4}
      - {path: "archive/_settings?flat_settings=true", pattern: index.blocks.write}
      - {path: _cat/nodes, pattern: node3}
      - {method: DELETE, path: "_cluster/voting_config_exclusions?wait_for_removal=false"}
      - {method: PUT, path: _cluster/settings, body: {persistent: {cluster.routing.allocation.exclude._name: null}}}
      - {method: DELETE, path: archive}
