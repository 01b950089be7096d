---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What can't work is refused before anything is touched, whatever is wrong.

- name: Occupy a port
  hosts: node2
  gather_facts: false
  tasks:
    # on loopback alone would not do: a node listens on its address
    - name: Listen where a node would
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-occupant, python3, -m, http.server, --bind, 0.0.0.0, "9205"]
      changed_when: false

- name: Ask for what can't work
  hosts: elasticsearch
  gather_facts: true
  tasks:
    - name: Look at what is there
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Remember it
      ansible.builtin.set_fact:
        scenario_before: "{{ scenario_fingerprint }}"

    - name: Ask for it
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      loop:
        - {words: "heap is 4194304 MiB, but 50 %", heap: 4096g}
        - {words: "port 9205 is used by another program", http_port: 9205}
        - {words: has the checksum, source: {checksum: "sha256:{{ 'another file' | hash('sha256') }}"}}
        - {words: from version 7 on the cluster manages its voting nodes, config: {discovery.zen.minimum_master_nodes: 2}}
        - {words: "never again", config: {cluster.initial_master_nodes: [node1]}}
        - {words: "did you mean 'indices'", config: {indicies.recovery.max_bytes_per_sec: 60mb}}
        - {words: "unknown role 'mastre'; did you mean 'master'", roles: [mastre, data]}
        - {words: a node cannot go back, version: 7.17.1}
        - {words: "has no member 'hots3'", wipe: "lose the data of hots3, L3sifBCNTGqskMuYma9cGw"}
        - {words: "changes from imooc-es-cluster to search-prod.*elasticsearch_allow_unsafe_change", name: search-prod}
        - {words: "No node was stopped.*unknown setting .indices.recovery.max_byte", config: {indices.recovery.max_byte: 60mb}}
      loop_control:
        loop_var: asked
        label: "{{ asked.words }}"

    - name: Look again
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Fail if anything was touched
      ansible.builtin.assert:
        that: scenario_fingerprint == scenario_before
        fail_msg: "A request that was refused changed something: {{ scenario_before }} became {{ scenario_fingerprint }}"
        quiet: true

- name: Free the port
  hosts: node2
  gather_facts: false
  tasks:
    - name: Stop listening
      ansible.builtin.systemd_service:
        name: scenario-occupant.service
        state: stopped

- name: See that the test node refuses a setting before the role node changes a machine
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Run the playbook with a new kernel setting, and a setting that only Elasticsearch refuses
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', 'steadfast.ha.elasticsearch', '--extra-vars', wrong | to_json] + inventory_options }}"
      vars:
        wrong: {node_sysctl: {net.core.somaxconn: 2345}, elasticsearch_config: {indices.recovery.max_byte: 60mb}}
        inventory_options: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
      delegate_to: localhost
      become: false
      environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
      run_once: true
      changed_when: true
      register: refused
      failed_when: (refused.stdout ~ refused.stderr).split() | join(' ') is not search('unknown setting.*No configuration was changed on any node')

    - name: Fail if the kernel setting has changed
      ansible.builtin.command: cat /proc/sys/net/core/somaxconn
      changed_when: false
      register: somaxconn
      failed_when: somaxconn.stdout == '2345'
