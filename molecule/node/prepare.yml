---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Make the containers look like installed machines
  hosts: all
  gather_facts: false
  tasks:
    - name: Install SSH, and the network manager or the time server
      ansible.builtin.script:
        cmd: machine {{ inventory_hostname }} {{ lab_addresses.service }}/24
        creates: /etc/lab-prepared

- name: Check that keepalived refuses its file before the names, the firewall, the kernel or the time server change
  hosts: keepalived
  gather_facts: false
  pre_tasks:
    - name: Take a fingerprint of the machine
      ansible.builtin.shell: &read |
        ip -4 -brief address; uname -n; cat /etc/hosts /proc/sys/net/core/somaxconn
        case $(nft list tables) in *steadfast*) echo firewall ;; esac; command -v chronyc || true
      changed_when: false
      register: before
  tasks:
    - name: Run the playbook with a keyword that only keepalived refuses
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', 'steadfast.ha.keepalived', '-e', overrides | to_json] + inventory_options }}"
      vars:
        # Without the chores, which would come before the plan of keepalived.
        overrides:
          keepalived_global_extra: nonsense
          node_manage_hostname: false
          node_manage_ssh_trust: false
          node_cluster_address: ""
          node_cluster_interfaces: []
          node_stagger_updates: false
        inventory_options: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
      environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
      delegate_to: localhost
      run_once: true
      changed_when: true
      register: playbook_run
      failed_when: >-
        (playbook_run.stdout ~ playbook_run.stderr).split() | join(' ')
        is not search('has done only this.( [a-z]+. install keepalived[;.])+ - .*nonsense')

    - name: Fail if the machine has changed
      ansible.builtin.shell: *read
      changed_when: false
      register: after
      failed_when: after.stdout != before.stdout
