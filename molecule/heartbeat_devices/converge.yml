---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Form a pair with every safety device
  hosts: heartbeat
  gather_facts: false
  roles:
    - role: steadfast.ha.heartbeat
      vars:
        heartbeat_links:
          - {type: ucast, network: "{{ lab_networks.cluster.ipv6 }}"}
          - {type: mcast, device: "{{ lab_interfaces.service }}", group: "ff12::694"}
          - {type: serial, device: /dev/lab-serial, baud: 115200}
        heartbeat_pings: ["{{ lab_networks.service.router6 }}"]
        heartbeat_ipfail_enabled: true
        heartbeat_auto_failback: false
        heartbeat_initdead: "120"
        heartbeat_watchdog: /dev/lab-watchdog
        heartbeat_respawns:
          - {user: nobody, command: /bin/sleep infinity, failfast: true}
        heartbeat_fence_devices:
          - type: external/ipmi
            node: node1
            parameters: node2 {{ lab_networks.service.router }} admin {{ lab_power_token }} lanplus
          - {type: fence_steadfast_lab, file: /etc/power-of-node1}
        heartbeat_vip_groups:
          - node: node1
            addresses:
              - {ip: "{{ lab_networks.service.vips[0] }}", prefix: "{{ lab_networks.service.prefix }}", device: "{{ lab_interfaces.service }}"}
