---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What can't work is refused before anything is touched, whatever is wrong.

- name: Occupy a port
  hosts: node2
  gather_facts: false
  tasks:
    # on loopback alone: an instance listens there, too
    - name: Listen where an instance would
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-occupant, python3, -m, http.server, --bind, 127.0.0.1, "7005"]
      changed_when: false

- name: Ask for what can't work
  hosts: redis_cluster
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
        - {words: accepts neither redis_cluster_password, password: "{{ 'a wrong one' | hash('sha256') }}"}
        - {words: redis_cluster_password has 6 characters, password: jijiji}
        - {words: port 7005 of .* is used by another program, instances: [{port: 7000}, {port: 7001}, {port: 7005}]}
        - {words: "move [0-9]+ slots.*redis_cluster_allow_data_move", instances: [{port: 7000}, {port: 7001}, {port: 7003}]}
        - {words: a cluster needs at least 3, instances: [{port: 7000}]}
        - {words: "the instances may grow to .* MB together", maxmemory: 4000gb}
        - {words: the server refuses the configuration, config: {slowlog-max-len: many}}
        - {words: "did you mean maxmemory-samples", config: {maxmemory-sample: 5}}
        - {words: "invalid directive name 'Hz'", config: {Hz: 5}}
        - {words: port is set by the role. Use redis_cluster_instances, config: {port: 1}}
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
