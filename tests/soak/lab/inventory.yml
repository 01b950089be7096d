---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

all:
  vars:
    ansible_become: false
    heartbeat_links:
      - {type: ucast, network: "{{ lab_networks.cluster.ipv4 }}"}
      - {type: ucast, network: "{{ lab_networks.service.ipv4 }}"}
    heartbeat_keepalive: 100ms
    heartbeat_deadtime: "1"
    heartbeat_initdead: "15"
    heartbeat_auto_failback: false
    heartbeat_monitor_interval: 500ms
    # A slow stop of the unit takes longer than this.
    heartbeat_directives: {resource_timeout: "3"}
    heartbeat_vip_groups:
      - node: node1
        addresses:
          - {ip: "{{ lab_networks.service.vips[0] }}", prefix: "{{ lab_networks.service.prefix }}", device: "{{ lab_interfaces.service }}"}
        services: [soak-app]
