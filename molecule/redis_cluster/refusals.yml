---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Invalid variables are refused before any node changes.

- name: Try invalid variables
  hosts: redis_cluster
  tasks:
    # Loopback is enough: an instance listens there too.
    - name: Listen on the port of an instance
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-occupant, python3, -m, http.server, --bind, 127.0.0.1, "7005"]
      changed_when: false
      when: inventory_hostname == 'node2'

    - name: Expect a refusal that changes nothing
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      loop_control: {loop_var: case, label: "{{ case.refusal }}"}
      vars:
        step: {refusal: "{{ case.refusal }}", unchanged: true}
        redis_cluster_password: "{{ case.password | default('') }}"
        redis_cluster_instances: "{{ case.instances | default([{'port': 7000}, {'port': 7001}]) }}"
        redis_cluster_maxmemory: "{{ case.maxmemory | default('64mb') }}"
        redis_cluster_config: "{{ case.config | default({}) }}"
      loop:
        - {refusal: accepts neither redis_cluster_password, password: "{{ 'a wrong one' | hash('sha256') }}"}
        - {refusal: redis_cluster_password has 6 characters, password: jijiji}
        - {refusal: port 7005 of .* is used by another program, instances: [{port: 7000}, {port: 7001}, {port: 7005}]}
        - {refusal: "move [0-9]+ slots.*data-move", instances: [{port: 7000}, {port: 7001}, {port: 7003}]}
        - {refusal: a cluster needs at least 3, instances: [{port: 7000}]}
        - {refusal: "the instances may grow to .* MB together", maxmemory: 4000gb}
        - {refusal: the server refuses the configuration, config: {slowlog-max-len: many}}
        - {refusal: "did you mean maxmemory-samples", config: {maxmemory-sample: 5}}
        - {refusal: "invalid directive name 'Hz'", config: {Hz: 5}}
        - {refusal: port is set by the role. Use redis_cluster_instances, config: {port: 1}}

    - name: Free the port
      ansible.builtin.systemd_service:
        name: scenario-occupant.service
        state: stopped
      when: inventory_hostname == 'node2'
