---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

heartbeat_links:
  - {type: ucast, network: "{{ lab_networks.cluster.ipv4 }}"}
  - {type: ucast, network: "{{ lab_networks.service.ipv4 }}"}
# Ansible cannot read the addresses of a node that is down.
heartbeat_link_addresses: "{{ {lab_networks.cluster.ipv4: lab_addresses.cluster, lab_networks.service.ipv4: lab_addresses.service} }}"
heartbeat_keepalive: 100ms
heartbeat_deadtime: 500ms
heartbeat_initdead: "15"
heartbeat_auto_failback: false
scenario_addresses:
  - {ip: "{{ lab_networks.service.vips[0] }}", prefix: "{{ lab_networks.service.prefix }}", device: "{{ lab_interfaces.service }}"}
  - {ip: "{{ lab_networks.service.vips6[0] }}", prefix: "{{ lab_networks.service.prefix6 }}", device: "{{ lab_interfaces.service }}"}
  - {ip: "{{ lab_networks.service.vips[2] }}", prefix: "{{ lab_networks.service.prefix }}", device: "{{ lab_interfaces.service }}"}
scenario_preferred_nodes: [node1, node2]
# A drill watches one group of addresses, so the demo has no other.
heartbeat_vip_groups: "{{ scenario_groups[:1] if scenario_is_demo | default(false) else scenario_groups }}"
scenario_groups:
  # nginx runs on both nodes outside of the group, so that only the addresses move
  - node: "{{ scenario_preferred_nodes[0] }}"
    addresses: "{{ scenario_addresses if scenario_has_third_address | bool else scenario_addresses[:2] }}"
  # this group includes its service
  - node: "{{ scenario_preferred_nodes[1] }}"
    addresses:
      - {ip: "{{ lab_networks.service.vips[1] }}", prefix: "{{ lab_networks.service.prefix }}", device: "{{ lab_interfaces.service }}"}
    services: [steadfast-page]
# A node that cannot reach the router hands over to one that can.
heartbeat_pings: ["{{ lab_networks.service.router }}"]
heartbeat_ipfail_enabled: true
heartbeat_deadping: "1"
node_addresses: ["{{ lab_addresses.cluster }}", "{{ lab_addresses6.cluster }}"]
node_manage_hosts: true
node_manage_firewall: true
