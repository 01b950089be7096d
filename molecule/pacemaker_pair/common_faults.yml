---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The first example of the role's page on two nodes: one fence device for each node, a web server, and no further options.
- name: Inject the common faults
  hosts: localhost
  gather_facts: false
  vars:
    network: "{{ hostvars.node1.lab_networks.service }}"
    lab: "env STEADFAST_LAB={{ hostvars.node1.lab_name }} {{ hostvars.node1.lab_driver }}"
    fence_parameters: {ip: "{{ network.router }}", token_file: /etc/steadfast-lab.token}
    pair: &pair
      qnetd: "all:!all"
      pacemaker_qdevice: {}
      pacemaker_scope: full
      pacemaker_fence_devices:
        - {name: board-node1, agent: fence_steadfast_lab, nodes: [node1], parameters: "{{ fence_parameters }}"}
        - {name: board-node2, agent: fence_steadfast_lab, nodes: [node2], parameters: "{{ fence_parameters }}"}
      pacemaker_web_servers: [{name: web, address: "{{ network.vips[0] }}/{{ network.prefix }}", unit: nginx.service}]
    # "eventually COMMAND" waits for its success. "serves NODE" asks from the client.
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

        - {name: Let node2 serve, playbook: pacemaker_move, with: {ha_resource: web, ha_node: node2}}
        # The scheduler of node1 is paused until node2 has asked for fencing. So node1 can only win because of the delay.
        - name: Split the pair, and check that node1 alone survives
          shell: |
            {{ tools }}
            is_delayed() { on node2 journalctl --unit=pacemaker --since="@$1" | grep -E "Delaying .* targeting node1 .* for 10s"; }
            start=$(date +%s)
            on node1 sh -c 'kill -STOP $(pidof pacemaker-schedulerd)'
            {{ lab }} partition node1 node2
            eventually is_delayed "$start"
            on node1 sh -c 'kill -CONT $(pidof pacemaker-schedulerd)'
            eventually serves node1
            if on node2 true; then exit 1; fi
            {{ lab }} heal
            {{ lab }} power on node2
            eventually has_joined node2

        - name: Pull the service cable of the node that serves
          shell: "{{ tools }} {{ lab }} unplug node1 service; eventually serves node2"
        - {name: Verify without that cable, playbook: pacemaker_verify, with: *pair, fails: true, prints: "node1: eth0 has no carrier"}
        - name: Pull the other one too, and check that the service is not stopped
          shell: |
            {{ tools }}
            {{ lab }} unplug node2 service
            has_no_ban() { ! on node1 cibadmin --query --scope=status | grep -q 'name="steadfast-link-.*-down" value="1"'; }
            eventually has_no_ban
            on node1 crm_resource --wait
            on node2 systemctl is-active nginx
            {{ lab }} replug node1 service
            eventually serves node1
            {{ lab }} replug node2 service
            eventually has_no_ban
        # The fence devices are reached over that cable, too.
        - {name: Clean up the failures of the fence devices, playbook: pacemaker_cleanup}

        - {name: Enable the unit and start it beside the cluster, at: node2, shell: systemctl enable --now nginx}
        - name: Verify with the second nginx
          playbook: pacemaker_verify
          with: *pair
          fails: true
          prints: "node2: nginx.service is active on this node, but Pacemaker runs web-server on node1.*node2: nginx.service starts at boot"
        - {name: Stop nginx as advised, at: node2, shell: systemctl stop nginx.service}
        - {name: Let the role disable nginx, with: *pair, prints: node2 disable nginx.service at boot nothing}
        - name: Reboot the idle node, and check that the service is not restarted
          shell: |
            {{ tools }}
            before=$(on node1 systemctl show --property=MainPID nginx)
            on node2 systemctl stop pacemaker corosync
            {{ lab }} power off node2
            {{ lab }} power on node2
            eventually has_joined node2
            test "$(on node1 systemctl show --property=MainPID nginx)" = "$before"

        - name: Let a timer start the web server on the idle node
          at: node2
          shell: |
            printf '[Timer]\nOnCalendar=2100-01-01\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/nginx.timer
            systemctl enable nginx.timer
        - {name: Run with the timer, with: *pair, fails: true, prints: "nginx.timer is enabled, and can start web-server"}
        - {name: Disable the timer as advised, at: node2, shell: systemctl disable --now nginx.timer}
        - {name: Leave a ban on the idle node, at: node1, shell: crm_resource --ban --resource web --node node2}
        - {name: Verify with the ban, playbook: pacemaker_verify, with: *pair, fails: true, prints: "no other node may run.*pacemaker_clear -e ha_resource=web"}
        - {name: Clear the ban as advised, playbook: pacemaker_clear, with: {ha_resource: web}}

        - {name: Freeze the web server, at: node1, shell: systemctl kill --signal=STOP nginx}
        - {name: Verify with the frozen server, playbook: pacemaker_verify, with: *pair, fails: true, prints: "clients are not served by nginx"}
        - {name: Resume the web server, at: node1, shell: systemctl kill --signal=CONT nginx}

        - name: Lose power on both nodes, and bring one back
          shell: |
            {{ tools }}
            {{ lab }} power off node2
            {{ lab }} power off node1
            {{ lab }} power on node1
            has_coordinator() { on node1 crm_mon -1 | grep -q 'Current DC: node1'; }
            eventually has_coordinator
        - name: Run without the other node
          with: &alone {<<: *pair, target: node1, pacemaker_absent_members: [node2]}
          fails: true
          prints: >-
            corosync has not seen node2 since its start, and waits .wait_for_all.*Then
            run here: '+stonith_admin --confirm node2; corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'
        - {name: Follow that advice, at: node1, shell: stonith_admin --confirm node2; corosync-cmapctl -s quorum.cancel_wait_for_all u8 1}
        - {name: Check that node1 serves, shell: "{{ tools }} eventually serves node1"}
        - {name: Run without the other node again, with: *alone, prints: "holds web-vip"}
        - {name: Bring the other node back, shell: "{{ tools }} {{ lab }} power on node2; eventually has_joined node2"}

        # Faults that other people have reported: resource-agents 2047, corosync 162, pcs 117.
        - name: Set the service interface down, and check that the service moves without fencing
          shell: |
            {{ tools }}
            on node1 ip link set eth0 down
            eventually serves node2
            has_no_vip() { ! on node1 ip address | grep -qF {{ network.vips[0] }}/; }
            eventually has_no_vip
            on node1 ip link set eth0 up
            on node1 crm_resource --cleanup
        - name: Give a link an address that resolves to the loopback interface
          with:
            <<: *pair
            scenario_addresses: {node1: [localhost, "{{ hostvars.node1.lab_addresses.service }}"]}
            # The firewall is not the subject here. The refusal comes before it is changed.
            node_manage_firewall: false
            ha_accept: [removes-openings]
          fails: true
          prints: "localhost is (127.0.0.1|::1) on this node, so corosync would stay alone"
        - {name: Disable fencing, with: &unfenced {<<: *pair, pacemaker_without_fencing: I accept that data may be lost}}
        - name: Kill corosync on the node that serves, so that both nodes have the address
          shell: |
            {{ tools }}
            on node2 systemctl mask --runtime corosync
            on node2 systemctl kill --signal=KILL corosync
            eventually on node1 systemctl is-active nginx
            on node2 systemctl unmask --runtime corosync
            on node2 systemctl stop pacemaker corosync
        - {name: Verify with 2 holders, playbook: pacemaker_verify, with: *unfenced, fails: true, prints: "node2: this node still has .* two nodes may answer"}
        # Whether it counts as crashed or as stopped by hand depends on how often systemd has tried to restart it.
        - {name: Start Pacemaker on node2, at: node2, shell: systemctl start pacemaker}
        - {name: Run with both nodes, with: *unfenced, prints: "holds web-vip, web-server; node. is ready"}
        - {name: Clean up after the crash, playbook: pacemaker_cleanup}

        - {name: Declare the cluster of the inventory, with: {pacemaker_scope: full}}
        - {name: Check that the delay is gone, at: node1, shell: "if cibadmin --query | grep pcmk_delay_base; then exit 1; fi"}
        - {name: Verify the cluster, playbook: pacemaker_verify}
