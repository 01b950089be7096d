---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Simulates a cloned machine: node3 starts with the data directory of node1, and so with its node id.
# The role refuses that and explains it. It repairs the node only with explicit consent to delete the data.

- name: Copy the data of node1
  hosts: node1
  gather_facts: false
  tasks:
    # An attempt fails if Elasticsearch replaces a file meanwhile.
    - name: Pack the data into the shared directory
      ansible.builtin.command:
        argv: [python3, -c, "import shutil; shutil.make_archive('/srv/shared/clone', 'gztar', '/var/lib/elasticsearch')"]
      register: scenario_pack_result
      until: scenario_pack_result.rc == 0
      retries: 10
      delay: 1
      changed_when: true

    - name: Read the node id
      steadfast.ha.elasticsearch_info:
      register: scenario_original

- name: Turn node3 into a clone
  hosts: node3
  gather_facts: false
  tasks:
    - name: Start the node with the data of node1
      ansible.builtin.shell: |
        set -e
        systemctl stop elasticsearch
        rm -r /var/lib/elasticsearch
        mkdir --mode=0750 /var/lib/elasticsearch
        tar --extract --file=/srv/shared/clone.tar.gz --directory=/var/lib/elasticsearch
        chown --recursive elasticsearch:elasticsearch /var/lib/elasticsearch
        systemctl start --no-block elasticsearch
      changed_when: true

    - name: Wait until the node reports that it has no master
      steadfast.ha.elasticsearch_info:
      register: scenario_state
      until: "'the node has no master' in scenario_state.problems"
      retries: 120
      delay: 1

- name: Run the role with the clone
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Run the role without consent, refusal: node1 and node3 have the same node id}
        - {name: Check that all nodes still run, at: "{{ groups.elasticsearch }}", shell: systemctl is-active elasticsearch}

- name: Allow the role to delete the data of the clone
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_wipe_data: "lose the data of node3, {{ hostvars.node1.scenario_original.data['/var/lib/elasticsearch'].node_id }}"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
