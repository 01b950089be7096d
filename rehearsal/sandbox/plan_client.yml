---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Finds out how a drill would ask one cluster, and writes that to rehearsal_client_file, for watch.py.
- name: Gather the facts of all nodes at once, which a drill does one by one
  hosts: "{{ target | default('all') }},localhost"
  gather_facts: false
  # Meanwhile, Ansible loads the code of the drill. That takes as long.
  strategy: free
  tasks:
    # The drill says what is wrong with a node.
    - name: Gather facts
      ansible.builtin.setup:
      become: "{{ drill_become | default(true) }}"
      ignore_unreachable: true
      failed_when: false
      when: inventory_hostname != 'localhost'

    - name: Load the code of the drill, and do not run it
      steadfast.ha.drill_step:
        phase: find
      when: false

- name: Plan the client that watches a change
  hosts: localhost
  gather_facts: false
  tasks:
    # This client runs on the controller, which lacks the programs and the logins of drill_client.
    - name: Take the probes of the system in place of the commands of another host
      ansible.builtin.set_fact:
        drill_client: ""
        drill_probes: []
        drill_budgets: {}
      vars:
        first_node: "{{ target.split(',')[0] }}"
        client: "{{ drill_client | default(hostvars[first_node].drill_client | default(''), true) }}"
        probes: "{{ drill_probes | default(hostvars[first_node].drill_probes | default([]), true) }}"
      when: client | length > 0 and 'command' in probes | map(attribute='kind', default='')

    - name: Plan a drill, to learn its probes
      ansible.builtin.import_role:
        name: steadfast.ha.drill
        rolespec_validate: false
      check_mode: true

    - name: Find the passwords and certificates that the probes need
      rehearsal_watch:
      register: watch_needs
      no_log: true

    - name: Read them
      ansible.builtin.slurp:
        src: "{{ item.path }}"
      delegate_to: "{{ item.node }}"
      become: true
      loop: "{{ watch_needs.files_to_read }}"
      register: watch_files
      no_log: true

    - name: Write down the probes and their budgets
      rehearsal_watch:
        files: "{{ watch_files.results }}"
        dest: "{{ rehearsal_client_file }}"
      no_log: true
