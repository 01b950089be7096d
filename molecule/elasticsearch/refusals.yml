---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Invalid variables are refused before any node changes.

- name: Try invalid variables
  hosts: elasticsearch
  tasks:
    # Loopback is not enough: a node listens on its own address.
    - name: Occupy a port on node2
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-occupant, python3, -m, http.server, --bind, 0.0.0.0, "9205"]
      changed_when: false
      when: inventory_hostname == 'node2'

    - name: Expect a refusal that changes nothing
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      loop_control: {loop_var: case, label: "{{ case.refusal }}"}
      vars:
        step: {refusal: "{{ case.refusal }}", unchanged: true}
        elasticsearch_heap: "{{ case.heap | default('384m') }}"
        elasticsearch_http_port: "{{ case.http_port | default(9200) }}"
        elasticsearch_config: "{{ case.config | default({}) }}"
        elasticsearch_node_roles: "{{ case.roles | default(none) }}"
        elasticsearch_source: "{{ scenario_source | combine(case.source | default({})) }}"
        elasticsearch_version: "{{ case.version | default(scenario_archive.version) }}"
        elasticsearch_cluster_name: "{{ case.name | default('imooc-es-cluster') }}"
        elasticsearch_wipe_data: "{{ case.wipe | default('') }}"
      loop:
        - {refusal: "heap is 4194304 MiB, but 50 %", heap: 4096g}
        - {refusal: "port 9205 is used by another program", http_port: 9205}
        - {refusal: has the checksum, source: {checksum: "sha256:{{ 'another file' | hash('sha256') }}"}}
        - {refusal: The cluster manages its voting nodes, config: {discovery.zen.minimum_master_nodes: 2}}
        - {refusal: "never again", config: {cluster.initial_master_nodes: [node1]}}
        - {refusal: "did you mean 'indices'", config: {indicies.recovery.max_bytes_per_sec: 60mb}}
        - {refusal: "unknown role 'mastre'; did you mean 'master'", roles: [mastre, data]}
        - {refusal: a node cannot go back, version: 7.17.1}
        - {refusal: this role knows the versions 7 to 9, version: 6.8.23}
        - {refusal: "has no member 'hots3'", wipe: "lose the data of hots3, L3sifBCNTGqskMuYma9cGw"}
        - {refusal: "changes from imooc-es-cluster to search-prod.*split-during-change:cluster.name", name: search-prod}
        - {refusal: "No node was stopped.*unknown setting .indices.recovery.max_byte", config: {indices.recovery.max_byte: 60mb}}

    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Free the port, at: node2, shell: systemctl stop scenario-occupant}
        - name: Try a new kernel setting together with a setting that only the test node refuses
          playbook: elasticsearch
          with: {node_sysctl: {net.core.somaxconn: 2345}, elasticsearch_config: {indices.recovery.max_byte: 60mb}}
          fails: true
          # The way back would undo the kernel setting, so only the output shows that it was never made.
          prints: ^(?!.*Configure the node).*TAKEN BACK.*unknown setting.*The former state serves again
        - name: Check that the kernel setting has not changed
          at: "{{ groups.elasticsearch }}"
          shell: grep -vx 2345 /proc/sys/net/core/somaxconn
