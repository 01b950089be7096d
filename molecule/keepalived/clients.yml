---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# VRRP is in order, and clients get no answer. Neither verify nor a run with nothing to do may end green.

- name: Keep clients from being served
  hosts: keepalived
  gather_facts: false
  vars:
    scenario_haproxy_interval: 1
  tasks:
    - name: Keep the instances for a later play
      ansible.builtin.set_fact:
        scenario_instances: "{{ keepalived_instances }}"

    - name: Expect a failure that names the cause
      ansible.builtin.include_tasks: tasks/unserved.yml
      loop:
        - break: nft 'table inet scenario { chain in { type filter hook input priority 0; iif != lo tcp dport 80 reject; }; }'
          repair: nft delete table inet scenario
          entry: main
          words: "not served by nginx: .*:80 answers on node. itself, but node. gets: connection refused. Check the firewall"
        - break: systemctl kill --signal=STOP nginx
          repair: systemctl kill --signal=CONT nginx
          entry: verify
          words: "not served by nginx: .*the port is open, but the program does not react"
      loop_control:
        loop_var: fault
        label: "{{ fault.break }}"

- name: Try to start a second daemon under another name
  hosts: keepalived
  gather_facts: false
  vars:
    keepalived_service_name: other
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: tasks/refused.yml
      vars:
        asked: {words: "runs with /etc/keepalived/keepalived.conf, but not in other.service", instances: "{{ scenario_instances }}"}

- name: Verify that clients are served again
  ansible.builtin.import_playbook: steadfast.ha.keepalived_verify
