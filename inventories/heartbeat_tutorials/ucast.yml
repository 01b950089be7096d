---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The classic pair "master" and "slave": unicast, a ping node, ipfail, an address without mask or interface.
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    heartbeat:
      hosts:
        master:
          ansible_host: 192.168.0.21
          heartbeat_link_addresses: {eth0: 192.168.0.21}
          node_cluster_address: 10.0.0.20/24
        slave:
          ansible_host: 192.168.0.22
          heartbeat_link_addresses: {eth0: 192.168.0.22}
          node_cluster_address: 10.0.0.21/24
      vars:
        node_manage_hostname: true
        node_manage_hosts: true
        node_cluster_interfaces: [eth1]
        node_manage_firewall: true
        node_firewall_openings:
          - {name: web, protocol: tcp, port: 80, from: [0.0.0.0/0, "::/0"]}
        node_packages: [nginx]
        heartbeat_debugfile: /var/log/ha-debug
        heartbeat_logfile: /var/log/ha-log
        heartbeat_logfacility: local0
        heartbeat_keepalive: "2"
        heartbeat_deadtime: "30"
        heartbeat_warntime: "10"
        heartbeat_initdead: "60"
        heartbeat_udpport: 694
        heartbeat_links:
          - type: ucast
            device: eth0
        heartbeat_auto_failback: true
        heartbeat_pings: [192.168.0.250]
        heartbeat_ipfail_enabled: true
        heartbeat_vip_groups:
          - node: master
            addresses:
              - ip: 192.168.0.30
            services: [nginx]
