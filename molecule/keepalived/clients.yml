---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# VRRP works, but clients get no answer. Both verify and a run with nothing to do must fail.

- name: Break the service for clients
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        keepalived_service_name: "{{ step.service_name | default('keepalived') }}"
      loop:
        - name: Reject requests from other hosts
          at: "{{ groups.keepalived }}"
          shell: nft 'table inet scenario { chain in { type filter hook input priority 0; iif != lo tcp dport 80 reject; }; }'
        - name: Run the role with the port closed
          refusal: "not served by nginx: .*:80 answers on node. itself, but node. gets: connection refused. Check the firewall"
        - {name: Accept requests again, at: "{{ groups.keepalived }}", shell: nft delete table inet scenario}

        - {name: Freeze nginx, at: "{{ groups.keepalived }}", shell: systemctl kill --signal=STOP nginx}
        - name: Verify with nginx frozen
          tasks_from: verify
          refusal: "not served by nginx: .*the port is open, but the program does not react"
        - {name: Resume nginx, at: "{{ groups.keepalived }}", shell: systemctl kill --signal=CONT nginx}

        - name: Try to start a second daemon under another name
          service_name: other
          refusal: runs with /etc/keepalived/keepalived.conf, but not in other.service

- name: Verify that clients are served again
  ansible.builtin.import_playbook: steadfast.ha.keepalived_verify
