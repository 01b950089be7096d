---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

node_name: "{{ inventory_hostname }}.example.com"
node_manage_hostname: true
node_manage_hosts: true
node_manage_ssh_trust: true
node_manage_firewall: true
node_firewall_openings:
  - {name: own, protocol: tcp, port: 80, from: ["{{ lab_networks.service.ipv4 }}"]}
node_cluster_address: "{{ lab_addresses.cluster }}/24"
node_cluster_interfaces: [eth1]
node_time_servers: ["{{ hostvars.client.lab_addresses.service }}"]
node_stagger_updates: true
# The nodes share the kernel of the host: only settings of their own network namespace.
node_promote_secondaries: true
node_sysctl: {net.core.somaxconn: 2000}

heartbeat_links: [{type: ucast, device: eth0}]
heartbeat_vip_groups:
  - node: networkd
    addresses: [{ip: "{{ lab_networks.service.vips[0] }}", prefix: 24, device: eth0}]
keepalived_instances:
  - name: web
    virtual_router_id: 51
    network: "{{ lab_networks.service.ipv4 }}"
    addresses: [{ip: "{{ lab_networks.service.vips[1] }}", prefix: 24}]
