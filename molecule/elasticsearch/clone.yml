---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The trap of cloned machines: node3 gets the data directory of node1, with its identity, and is started like that. It is refused and
# explained, and repaired only when it is said in words that this data may go.

- name: Pack the data of a node
  hosts: node1
  gather_facts: false
  tasks:
    # a file that is replaced meanwhile ends an attempt
    - name: Pack it
      ansible.builtin.command:
        argv: [python3, -c, "import shutil; shutil.make_archive('/root/scenario-clone', 'gztar', '/var/lib/elasticsearch')"]
      register: scenario_packed
      until: scenario_packed.rc == 0
      retries: 10
      delay: 1
      changed_when: true

    - name: Learn whose data it is
      steadfast.ha.elasticsearch_info:
      register: scenario_copied

    - name: Take it away
      ansible.builtin.fetch:
        src: /root/scenario-clone.tar.gz
        dest: "{{ scenario_proof }}/clone.tar.gz"
        flat: true

- name: Turn node3 into a clone
  hosts: node3
  gather_facts: false
  tasks:
    - name: Stop it
      ansible.builtin.systemd_service:
        name: elasticsearch.service
        state: stopped

    - name: Lose its data
      ansible.builtin.file:
        path: /var/lib/elasticsearch
        state: absent

    - name: Make room
      ansible.builtin.file:
        path: /var/lib/elasticsearch
        state: directory
        owner: elasticsearch
        group: elasticsearch
        mode: "0750"

    - name: Put that of the other one in its place
      ansible.builtin.unarchive:
        src: "{{ scenario_proof }}/clone.tar.gz"
        dest: /var/lib/elasticsearch
        owner: elasticsearch
        group: elasticsearch
        extra_opts: [--no-same-owner]

    - name: Start it
      ansible.builtin.systemd_service:
        name: elasticsearch.service
        state: started
        no_block: true

    - name: Wait until it answers, without a master
      steadfast.ha.elasticsearch_info:
      register: scenario_alone
      until: "'it has no master' in scenario_alone.problems"
      retries: 120
      delay: 1

- name: See that it is refused
  hosts: elasticsearch
  gather_facts: true
  tasks:
    - name: Ask for the cluster
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked: {words: "node1 and node3 have the same node id"}

    - name: See that the copy is there as it was
      ansible.builtin.command:
        argv: [systemctl, is-active, elasticsearch.service]
      changed_when: false

- name: Say that its data may go
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_wipe_data: "lose the data of node3, {{ hostvars.node1.scenario_copied.data['/var/lib/elasticsearch'].node_id }}"

- name: Ask the cluster whether all is well
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
