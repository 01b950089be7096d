---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's workers and balancers. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i ... playbooks/gameday.yml -e @molecule/lab/drills/tomcat/demo.yml \
#     -e @molecule/lab/drills/tomcat/gameday.yml -e drill_confirm=yes \
#     -e ha_accept=drill-destroys-data,sessions-not-copied,session-attributes-not-copied
#
# Budgets are those of the demo.

drill_gameday:
  - name: killed
    steps:
      - {title: Tomcat of the user killed, fault: process_kill, target: app1, budgets: "{{ drill_allowed.gone }}"}
  - name: stopped
    steps:
      - {title: Tomcat of the user stopped in order, fault: service_stop, target: app1, budgets: "{{ drill_allowed.gone }}"}
      - {title: Start of the stopped Tomcat, fault: service_start, target: last, budgets: "{{ drill_allowed.gone }}"}
  - name: frozen
    steps:
      - {title: Tomcat of the user frozen, fault: freeze, target: app1, budgets: "{{ drill_allowed.frozen }}"}
      - {title: The frozen Tomcat goes on, fault: heal, target: last, budgets: "{{ drill_allowed.retry }}"}
  - name: crash
    steps:
      - {title: Power loss of the user's Tomcat, fault: power_off, target: app1, budgets: "{{ drill_allowed.silence }}"}
      - {title: Return of the lost Tomcat, fault: power_on, target: last, budgets: "{{ drill_allowed.reunion }}"}
  - name: cut
    steps:
      - title: Tomcat of the user cut off from balancers and peers
        fault: cut
        target: app1
        from: others
        budgets: "{{ drill_allowed.silence }}"
      - {title: The cut ends, fault: heal, target: last, budgets: "{{ drill_allowed.reunion }}"}
  - name: peers-cut
    steps:
      # A Tomcat that loses only its peers keeps serving, but its sessions have no copies.
      - title: Tomcat of the user cut off from its peers
        fault: cut
        target: app1
        from: [app2, app3]
        budgets: "{{ drill_allowed.silence }}"
      - {title: Peers hear each other again, fault: heal, target: last, budgets: "{{ drill_allowed.reunion }}"}
  - name: lossy
    steps:
      # With more loss, the service never becomes steady, and the drill waits for that. At 10 %, answers took up to 1.4 s, without errors or
      # lost writes.
      - title: Every fiftieth packet of the user's Tomcat lost
        fault: loss
        target: app1
        from: others
        options: {percent: 2}
        budgets: "{{ drill_allowed.lossy }}"
      - {title: No packets are lost any more, fault: heal, target: last, budgets: "{{ drill_allowed.reunion }}"}
  - name: apache-killed
    steps:
      # The check restarts the service, and the VIP stays.
      - title: Apache killed on the balancer with the address
        fault: process_kill
        target: holder
        options: {unit: apache2.service, processes: all}
        budgets: "{{ drill_allowed.apache }}"
  - name: apache-broken
    steps:
      - title: Apache stopped on the balancer with the address, and cannot start
        fault: service_stop
        target: holder
        options: {unit: apache2.service, broken: true}
        budgets: "{{ drill_allowed.apache_broken }}"
      - {title: Apache can start again, fault: heal, target: last, budgets: "{{ drill_allowed.gone }}"}
  - name: balancer-crash
    steps:
      - {title: Power loss of the balancer with the address, fault: power_off, target: holder, budgets: "{{ drill_allowed.balancer }}"}
      - {title: Return of the lost balancer, fault: power_on, target: last, budgets: "{{ drill_allowed.gone }}"}
  - name: keepalived-stopped
    steps:
      - title: Keepalived stopped on the balancer with the address
        fault: service_stop
        target: holder
        options: {unit: keepalived.service}
        budgets: "{{ drill_allowed.address }}"
      - title: Start of the stopped keepalived
        fault: service_start
        target: last
        options: {unit: keepalived.service}
        budgets: "{{ drill_allowed.gone }}"
