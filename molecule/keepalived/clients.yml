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

- name: Verify that clients are served again
  ansible.builtin.import_playbook: steadfast.ha.keepalived_verify
