---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role keeps the manual changes of an operator. Verify checks each node from another node.

- name: Change nodes by hand
  hosts: node3
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Close the HTTP port in a chain that the role does not check
          at: node2
          shell: nft 'table inet scenario { chain first { type filter hook prerouting priority 0; iifname != lo tcp dport 9200 drop; }; }'
        - name: Verify with the port closed
          playbook: elasticsearch_verify
          fails: true
          prints_once: "clients are not served: node3 does not reach port 9200 of node2"
        - {name: Open the port, at: node2, shell: nft delete table inet scenario}

        - name: Try a data directory in RAM
          playbook: elasticsearch
          with: {elasticsearch_data_dir: /run/esdata}
          fails: true
          prints_once: /run/esdata is in RAM

        - {name: Damage elasticsearch.yml, at: node1, shell: "echo 'bad: [' >> /etc/elasticsearch/elasticsearch.yml"}
        - {name: Verify with the damaged file, playbook: elasticsearch_verify, prints_once: "medium: config-invalid"}
        - {name: Repair the file, at: node1, shell: "sed -i /^bad:/d /etc/elasticsearch/elasticsearch.yml"}

        - {name: Stop a node, at: node3, shell: systemctl stop elasticsearch}
        - name: Verify with the stopped node
          playbook: elasticsearch_verify
          fails: true
          prints_once: "node3: elasticsearch.service was stopped by hand and stays stopped"
        - name: Change the unit of the stopped node
          playbook: elasticsearch
          with: {elasticsearch_limit_nproc: "{% raw %}{{ 5000 if inventory_hostname == 'node3' else 4096 }}{% endraw %}"}
        - name: Check that the node has the new unit and is still stopped, then start it
          at: node3
          shell: |
            test "$(systemctl show --value --property=ActiveState elasticsearch)" = inactive
            test "$(systemctl show --value --property=LimitNPROC elasticsearch)" = 5000
            systemctl start elasticsearch

    - name: Wait until the node is healthy
      steadfast.ha.elasticsearch_info:
        wait: 180
        fail_on_problems: true

- name: Change cluster settings by hand
  hosts: node1
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Exclude one node from voting and one from allocation, and block an index
          requests:
            - {method: POST, path: "_cluster/voting_config_exclusions?node_names=node2"}
            - {method: PUT, path: _cluster/settings, body: {transient: {cluster.routing.allocation.exclude._name: node4}}}
            - {method: PUT, path: archive, body: {settings: {index.blocks.write: true}}}
        - {name: Remove node3, playbook: elasticsearch, with: {elasticsearch_leaving: [node3], ha_accept: "removes-node:node3"}}
        - {name: Add node3 again, playbook: elasticsearch}
        - name: Check that the three settings were kept, then remove them
          requests:
            - {path: "_cluster/state/metadata?filter_path=**.voting_config_exclusions", pattern: node2}
            - {path: _cluster/settings, pattern: node4}
            - {path: "archive/_settings?flat_settings=true", pattern: index.blocks.write}
            - {path: _cat/nodes, pattern: node3}
            - {method: DELETE, path: "_cluster/voting_config_exclusions?wait_for_removal=false"}
            - {method: PUT, path: _cluster/settings, body: {persistent: {cluster.routing.allocation.exclude._name: null}}}
            - {method: DELETE, path: archive}
