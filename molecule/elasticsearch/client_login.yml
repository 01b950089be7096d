---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Gives the client the CA that node1 names, and the password. Then checks from there what a secured cluster allows and refuses.
# Variable: scenario_record, the name under which the results are saved for test_long_list.py.
- name: Use the secured cluster as a client
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Read the state of each node
      steadfast.ha.elasticsearch_info:
        password: "{{ scenario_password }}"
      delegate_to: "{{ item }}"
      loop: "{{ groups.elasticsearch }}"
      register: scenario_states
      no_log: true

    - name: Read the CA
      ansible.builtin.slurp:
        src: "{{ scenario_states.results[0].ca_file }}"
      delegate_to: node1
      register: scenario_ca

    - name: Write the CA
      ansible.builtin.copy:
        content: "{{ scenario_ca.content | b64decode }}"
        dest: /root/ca.crt
        mode: "0644"

    # lab/steadfast_output.py searches the output for the contents of these files.
    - name: Write the passwords
      ansible.builtin.copy:
        content: "{{ item.password }}"
        dest: "/root/{{ item.name }}.password"
        mode: "0600"
      loop:
        - {name: elastic, password: "{{ scenario_password }}"}
        - {name: shop, password: "{{ scenario_shop_password }}"}
        - {name: kibana_system, password: "{{ scenario_kibana_password }}"}
        - {name: store, password: "{{ scenario_store_password }}"}
      no_log: true

    - name: Send requests as each user
      ansible.builtin.script:
        cmd: "files/try_logins.py {{ groups.elasticsearch | map('extract', hostvars, ['lab_addresses', 'service']) | join(' ') }}"
        executable: python3
      register: scenario_logins
      changed_when: true

    - name: Try each transport port without a certificate, from another node
      ansible.builtin.command:
        argv: [openssl, s_client, -tls1_2, -connect, "{{ hostvars[item].lab_addresses.service }}:9300"]
        stdin: ""
      delegate_to: "{{ 'node2' if item == 'node1' else 'node1' }}"
      loop: "{{ groups.elasticsearch }}"
      register: scenario_handshakes
      changed_when: false
      failed_when: false

    - name: Save the results for the tests
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars:
        record_name: "{{ scenario_record }}"
        record_data:
          logins: "{{ scenario_logins.stdout | from_json }}"
          versions: "{{ scenario_states.results | map(attribute='version') | list }}"
          problems: "{{ scenario_states.results | map(attribute='problems') | flatten }}"
          handshakes: >-
            {{ scenario_handshakes.results | map(attribute='stdout') | zip(scenario_handshakes.results | map(attribute='stderr')) | map('join') | list }}
