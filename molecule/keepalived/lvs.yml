---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Virtual servers need a kernel with ip_vs, which the lab's machines lack; that keepalived understands what is written for
# them, and for sections that the group has no use for, and would have said so if it did not, can be seen all the same.
- name: Have keepalived test what is written for LVS and for rarer sections
  hosts: keepalived
  gather_facts: false
  vars:
    keepalived_listen_seconds: 0
    # The only word that keepalived may object to: what is refused for it alone is right in all other words.
    keepalived_extra: no_such_keyword yes
    keepalived_instances:
      - name: rare
        virtual_router_id: 99
        interface: eth0
        mode: multicast
        addresses: [{ip: 192.0.2.9, prefix: 24}]
        excluded_addresses: [{ip: 192.0.2.10, prefix: 24}]
        virtual_routes: [192.0.2.128/25 dev eth0]
        virtual_rules: [from 192.0.2.9 table 100 preference 500, from 192.0.2.10 table 100]
        track_interfaces: [eth1]
        track_files: [{name: load, weight: -1}]
        track_processes: [{name: resolver, weight: 5}]
        track_bfds: [gate]
        # longer than VRRP takes
        auth: {password: ninecharsx}
        notify: {master: /bin/true, any: /bin/true}
        smtp_alert: false
        garp: {master_delay: 1, master_repeat: 2, lower_prio_delay: 1, lower_prio_repeat: 2}
    keepalived_track_files: [{name: load, file: /run/steadfast-keepalived/load, weight: 1}]
    keepalived_track_processes: [{name: resolver, process: systemd, quorum: 1, delay: 2}]
    keepalived_bfd_instances:
      - {name: gate, neighbor_ip: "{{ lab_networks.service.router }}", min_rx: 50, min_tx: 50, idle_tx: 1000, multiplier: 3}
    keepalived_notify_fifo: {path: /run/steadfast-keepalived/fifo, script: /bin/true}
    keepalived_mail: {to: [root@example.com], from: keepalived@example.com, server: 127.0.0.1 25, timeout: 3, helo_name: lb.example}
    keepalived_virtual_server_groups:
      - {name: mail, members: [192.0.2.9 25, 192.0.2.9 465]}
    keepalived_virtual_servers:
      - ip: 192.0.2.9
        port: 80
        delay_loop: 6
        scheduler: wlc
        method: DR
        protocol: TCP
        persistence_timeout: 50
        sorry_server: {ip: 192.0.2.99, port: 80}
        real_servers:
          - ip: 192.0.2.1
            port: 80
            weight: 2
            checks:
              - type: HTTP_GET
                options: {url: {path: /, status_code: 200}, connect_timeout: 3, retry: 2, delay_before_retry: 1}
          - ip: 192.0.2.2
            port: 80
            checks: [{type: TCP_CHECK, options: {connect_timeout: 3}}]
      - ip: 2001:db8::9
        port: 53
        delay_loop: 5
        scheduler: sh
        method: NAT
        protocol: UDP
        real_servers:
          - {ip: 2001:db8::1, port: 53, checks: [{type: MISC_CHECK, options: {misc_path: /bin/true}}]}
      # a mark stands for protocols and ports
      - fwmark: 7
        scheduler: rr
        method: TUN
        real_servers:
          - {ip: 192.0.2.3, checks: [{type: TCP_CHECK, options: {connect_port: 443}}]}
      - group: mail
        scheduler: lc
        method: NAT
        protocol: TCP
        real_servers:
          - {ip: 192.0.2.4, port: 25, checks: [{type: SMTP_CHECK, options: {helo_name: lb.example}}]}
  tasks:
    - name: Ask for all of them
      block:
        - name: Ask
          ansible.builtin.include_role:
            name: steadfast.ha.keepalived

        - name: Note that nobody objected
          ansible.builtin.set_fact:
            scenario_objection: ""
      rescue:
        - name: Note what was said
          ansible.builtin.set_fact:
            scenario_objection: "{{ ansible_failed_result.msg | default('') }}"
          run_once: true

    - name: Fail unless it objects to that word, and to nothing else
      ansible.builtin.assert:
        that:
          - scenario_told | length > 0
          - scenario_told | reject('search', "does not accept this. Unknown keyword 'no_such_keyword'.$") | list | length == 0
        fail_msg: "{{ scenario_objection }}"
        quiet: true
      vars:
        scenario_told: "{{ scenario_objection.splitlines() | select('match', '- ') | list }}"
