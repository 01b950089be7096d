---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Virtual servers need ip_vs, which the kernel of the lab lacks. So keepalived only validates their configuration. The same holds for other
# sections that the group does not use.
- name: Validate the configuration of LVS and of rarely used sections
  hosts: keepalived
  gather_facts: false
  vars:
    keepalived_listen_seconds: 0
    # This must be the only error. It proves that keepalived has validated the file.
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
        # longer than VRRP allows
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
    keepalived_sysctl: {net.ipv4.ip_nonlocal_bind: 1, net.ipv4.ip_forward: 1, net.ipv6.conf.all.forwarding: 1}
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
      # a firewall mark replaces protocol and port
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
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: no_such_keyword}

    - name: Save the error message for the tests
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars: {record_name: lvs_error, record_data: "{{ hostvars[ansible_play_hosts_all | last].refusal_message }}"}
