---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The fence devices are on another network than the only link, so a node without its cable still reaches them.
- name: Pull the only cable of the node that the fence delay protects
  hosts: localhost
  gather_facts: false
  vars:
    network: "{{ hostvars.node1.lab_networks.service }}"
    lab: "env STEADFAST_LAB={{ hostvars.node1.lab_name }} {{ hostvars.node1.lab_driver }}"
    fence_parameters: {ip: "{{ hostvars.node1.lab_networks.cluster.router }}", token_file: /etc/steadfast-lab.token}
    pair: &pair
      qnetd: "all:!all"
      pacemaker_qdevice: {}
      pacemaker_scope: full
      pacemaker_links: []
      pacemaker_properties: {stonith-action: reboot}
      scenario_addresses:
        node1: ["{{ hostvars.node1.lab_addresses.service }}"]
        node2: ["{{ hostvars.node2.lab_addresses.service }}"]
      pacemaker_fence_devices:
        - {name: board-node1, agent: fence_steadfast_lab, nodes: [node1], parameters: "{{ fence_parameters }}"}
        - {name: board-node2, agent: fence_steadfast_lab, nodes: [node2], parameters: "{{ fence_parameters }}"}
      pacemaker_web_servers: [{name: web, address: "{{ network.vips[0] }}/{{ network.prefix }}", unit: nginx.service}]
    tools: |
      eventually() { end=$((SECONDS + 120)); until "$@"; do [ $SECONDS -lt $end ] || return 1; sleep 1; done; }
      on() { node=$1; shift; {{ lab }} exec "$node" -- "$@"; }
      serves() {
        on client python3 -c 'import urllib.request as r; print(r.urlopen("http://{{ network.vips[0] }}/", timeout=1).read())' 2>&1 | grep -q "served by $1"
      }
      has_joined() { on "$1" crm_mon -1 | grep -q 'Online: . node1 node2 ' && on "$1" crm_resource --wait; }
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Declare the pair, with: *pair}
        - {name: Check that the device is there, at: node1, shell: pcs stonith level | grep steadfast-link-fence}
        - {name: Run the playbook again, with: *pair, prints: Nothing to do}
        - {name: Let node1 serve, playbook: pacemaker_move, with: {ha_resource: web, ha_node: node1}}
        - name: Pull the cable of node1, and check that node2 survives
          shell: |
            {{ tools }}
            {{ lab }} unplug node1 service
            eventually serves node2
            {{ lab }} replug node1 service
            eventually has_joined node2
        - {name: Verify with the fence devices, playbook: pacemaker_verify, with: *pair}
        - {name: Cut the standby off from the fence devices, shell: "{{ lab }} unplug node1 cluster"}
        - {name: Verify without the fence devices, playbook: pacemaker_verify, with: *pair, fails: true, prints: "node1: this node cannot fence node2"}
        - {name: Connect the standby again, shell: "{{ lab }} replug node1 cluster; {{ lab }} exec node1 -- crm_resource --cleanup"}
        - name: Power node2 off, and check that it is fenced
          shell: |
            {{ tools }}
            {{ lab }} power off node2
            eventually serves node1
            eventually has_joined node1
        - name: Check that the device alone fences no node
          shell: |
            {{ tools }}
            on node1 pcs stonith delete board-node2
            if on node1 stonith_admin --fence node2 --timeout 20; then exit 1; fi
            on node1 stonith_admin --cleanup --history '*'
        - {name: Verify without the real device, playbook: pacemaker_verify, with: *pair, fails: true, prints: no fence device covers node node2}
        - {name: Declare the cluster of the inventory, with: {pacemaker_scope: full}}
        - {name: Check that the device is gone, at: node1, shell: "if cibadmin --query | grep steadfast-link-fence; then exit 1; fi"}
        - {name: Clean up, playbook: pacemaker_cleanup}
