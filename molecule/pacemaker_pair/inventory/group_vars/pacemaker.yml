---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

pacemaker_cluster_name: pair
# two links: a cable may break
pacemaker_addresses: "{{ scenario_addresses.get(inventory_hostname, [lab_addresses.cluster, lab_addresses.service])[:scenario_links] }}"
pacemaker_links:
  - {number: 0, priority: 10}
  - {number: 1, priority: 5}
# Two nodes, qnetd, the client and the controller share two cores. One late token must not cause fencing.
pacemaker_totem: {token: 2000}
# the third vote
pacemaker_qdevice:
  host: "{{ hostvars.arbiter.lab_addresses.service }}"
  qnetd: arbiter
  algorithm: ffsplit
  # qnetd declares a node lost after 1.2 times this timeout, and gives no vote before that. corosync needs much longer to form the new
  # membership, so this adds no delay.
  timeout: "{{ scenario_device_timeout }}"

# nothing but what the scenario uses
pacemaker_agent_packages: [resource-agents]
# containers share the clock of the machine
pacemaker_manage_time_sync: false

pacemaker_fence_devices:
  - name: power
    agent: fence_steadfast_lab
    nodes: "{{ pacemaker_members }}"
    parameters:
      ip: "{{ lab_networks.service.router }}"
      token_file: /etc/steadfast-lab.token
    operations:
      - {action: monitor, interval: 30s, timeout: 20s}
# A fenced node stays off until the drill powers it on.
pacemaker_properties:
  stonith-action: "off"
pacemaker_web_servers:
  - name: web
    address: "{{ lab_networks.service.vips[0] }}/{{ lab_networks.service.prefix }}"
    device: eth0
    unit: nginx.service
    # Pacemaker checks the unit after 800 ms
    start_timeout: 8s
    # after 1000 ms
    stop_timeout: 10s

node_addresses: ["{{ lab_addresses.service }}"]
node_manage_firewall: true
# The side effects change these.
scenario_device_timeout: 2000
scenario_addresses: {}
scenario_links: 2
