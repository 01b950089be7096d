---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

# A drill watches one group of addresses, so the demo has no other.
keepalived_instances: "{{ scenario_groups[:1] if scenario_is_demo | default(false) else scenario_groups }}"
scenario_groups:
  # Dual stack, which gives two coupled instances. Unicast, no preemption.
  - name: web
    virtual_router_id: 51
    version: 3
    advert_interval: 0.2
    network: "{{ lab_networks.service.ipv4 }}"
    addresses:
      - {ip: "{{ lab_networks.service.vips[0] }}", prefix: "{{ lab_networks.service.prefix }}"}
      - {ip: "{{ lab_networks.service.vips6[0] }}", prefix: "{{ lab_networks.service.prefix6 }}"}
    # After a split brain, clients learn the remaining master within this many seconds.
    garp: &repeated_garp {master_refresh: 1, master_refresh_repeat: 1}
    track_scripts: [chk_nginx]
  # As in the classic tutorial: multicast, VRRP version 2, a password, preemption.
  - name: balancer
    virtual_router_id: 52
    mode: multicast
    preferred: node2
    preempt: true
    auth: {password: "{{ lab_power_token[:8] }}"}
    network: "{{ lab_networks.service.ipv4 }}"
    addresses: "{{ [{'ip': lab_networks.service.vips[1], 'prefix': lab_networks.service.prefix}] + scenario_more_addresses }}"
    garp: *repeated_garp
    track_scripts: [chk_haproxy]
# With such fast adverts and a step of ten, the backups would wait almost equally long. The next master would be random.
keepalived_priority_start: 200
keepalived_priority_step: 50
# Fast adverts must not be delayed by a busy machine.
keepalived_global_options:
  vrrp_priority: -20
keepalived_scripts:
  # Three nodes, the client and the controller share two cores. One slow check must not cause a failover.
  - {name: chk_nginx, service: nginx.service, interval: 1, timeout: 3, fall: 2}
  - {name: chk_haproxy, service: haproxy.service, interval: "{{ scenario_haproxy_interval }}", timeout: 3, fall: 2}
# The scenario changes these two.
scenario_haproxy_interval: 1
scenario_more_addresses: []
# Ansible cannot read the addresses of a node that is down.
keepalived_addresses:
  web: ["{{ lab_addresses.service }}", "{{ lab_addresses6.service }}"]
node_addresses: ["{{ lab_addresses.service }}", "{{ lab_addresses6.service }}"]
node_manage_firewall: true
