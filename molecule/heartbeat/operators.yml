---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the playbooks after manual changes
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        on_all: for node in node1 node2; do env STEADFAST_LAB={{ hostvars.node1.lab_name }} {{ hostvars.node1.lab_driver }} exec $node -- sh -ec
      loop:
        - name: Remove an address, enable failback, and use a longer dead time
          playbook: heartbeat
          options: [--extra-vars=ha_accept=service-ends]
          with: &running
            scenario_has_third_address: false
            heartbeat_auto_failback: true
            heartbeat_deadtime: "5"
        - name: Verify one node of a group with another name
          playbook: heartbeat_verify
          options: [--limit=node1]
          with: {heartbeat_group: unknown}
          fails: true
          prints: it is unknown which members --limit leaves out
        - {name: Stop a node, at: node2, shell: systemctl stop heartbeat}
        - name: Change the cluster meanwhile
          playbook: heartbeat
          with: {<<: *running, heartbeat_deadtime: "6"}
          prints: node2 write nothing.*node2. heartbeat.service was stopped by hand and stays stopped
        - {name: Verify without that node, playbook: heartbeat_verify, with: *running, fails: true, prints: no node can take over if node1 fails}
        - name: Check that the node has the new file and is still stopped, then start it
          at: node2
          shell: |
            grep -q '^deadtime 6' /etc/ha.d/ha.cf
            if systemctl is-active heartbeat; then exit 1; fi
            systemctl start heartbeat

        - name: Plan to take the service out of its group
          playbook: heartbeat
          options: [--check]
          with:
            <<: *running
            heartbeat_deadtime: "6"
            ha_accept: [service-ends]
            heartbeat_vip_groups:
              - "{{ hostvars.node1.heartbeat_vip_groups[0] }}"
              - "{{ hostvars.node1.heartbeat_vip_groups[1] | combine({'services': []}) }}"
          prints: node. reload steadfast-page(.service)? ends

        - name: Plan to name the service in another way
          playbook: heartbeat
          options: [--check]
          with:
            <<: *running
            heartbeat_deadtime: "6"
            heartbeat_vip_groups:
              - "{{ hostvars.node1.heartbeat_vip_groups[0] }}"
              - "{{ hostvars.node1.heartbeat_vip_groups[1] | combine({'services': ['systemd:steadfast-page']}) }}"
          prints: node. reload restart of [^ ]*steadfast-page

        - name: Let a timer start the service on its standby
          at: node1
          shell: |
            printf '[Timer]\nOnCalendar=2100-01-01\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/steadfast-page.timer
            systemctl enable steadfast-page.timer
        - {name: Verify with the timer, playbook: heartbeat_verify, with: *running, fails: true, prints: "node1: steadfast-page.timer starts at boot"}
        - {name: Let the role disable the timer, playbook: heartbeat, with: {<<: *running, heartbeat_deadtime: "6"}}
        - name: Check that the timer is disabled, then remove it
          at: node1
          shell: if systemctl is-enabled steadfast-page.timer; then exit 1; fi; rm /etc/systemd/system/steadfast-page.timer; systemctl daemon-reload
        - name: Verify with a mistyped address, so that no port is checked
          playbook: heartbeat_verify
          with: {<<: *running, ha_client_ports: ["192.0.2.99:80"]}
          fails: true
          prints: It is not known whether clients are served.*192.0.2.99

        - name: Install a service that does not start
          shell: |
            {{ on_all }} 'printf "[Service]\nType=oneshot\nExecStart=/bin/false\n" > /etc/systemd/system/broken.service; systemctl daemon-reload'; done
        - name: Add the broken service to a group, in first place
          playbook: heartbeat
          with:
            <<: *running
            heartbeat_deadtime: "6"
            heartbeat_vip_groups:
              - "{{ hostvars.node1.heartbeat_vip_groups[0] }}"
              - "{{ hostvars.node1.heartbeat_vip_groups[1] | combine({'services': ['broken.service', 'steadfast-page']}) }}"
          fails: true
          prints: "start of broken.service, and a failover if that.*TAKEN BACK.*failed to start group.*The former state serves again"
        - name: Check that clients are served
          at: client
          shell: timeout 30 bash -c 'until echo > /dev/tcp/{{ hostvars.node1.lab_networks.service.vips[1] }}/8080; do sleep 1; done'
        - {name: Run the former inventory, playbook: heartbeat, with: {<<: *running, heartbeat_deadtime: "6"}, prints: Nothing to do}

        - name: Verify with an address and a link that no run has set up
          playbook: heartbeat_verify
          with: {heartbeat_links: [{device: eth9}]}
          fails: true
          prints: "declared, but not in use: .*, the link on eth9"
        - {name: "Pause the monitoring, and disable the daemon at boot", at: node1, shell: hbctl pause; systemctl disable heartbeat}
        - {name: Verify with the pause, playbook: heartbeat_verify, with: *running, prints: monitoring is paused.*node1. heartbeat.service is not enabled}
        - name: End the pause, and mask the service on its standby
          at: node1
          shell: hbctl resume; systemctl enable heartbeat; mv /etc/systemd/system/steadfast-page.service /root; systemctl mask steadfast-page
        - name: Verify while masked
          playbook: heartbeat_verify
          with: *running
          fails: true
          prints: "node1: steadfast-page is masked"
        - name: Unmask the service
          at: node1
          shell: systemctl unmask steadfast-page; mv /root/steadfast-page.service /etc/systemd/system; systemctl daemon-reload

        - {name: Move a group off its preferred node, at: node1, shell: hbctl standby local}
        - {name: Plan another dead time, playbook: heartbeat, options: [--check], with: *running, prints: "^(?!.*moves to).*node2 reload nothing"}
        - {name: Move the group back, at: node1, shell: hbctl takeover local}

        - name: Put both nodes on one machine of Hyper-V, and let them install updates
          shell: |
            {{ on_all }} 'mkdir /var/lib/hyperv; printf "PhysicalHostName\0\0hv1\0" > /var/lib/hyperv/.kvp_pool_3
              touch /usr/bin/unattended-upgrade; echo "APT::Periodic::Unattended-Upgrade 1;" > /etc/apt/apt.conf.d/99scenario
              systemctl unmask apt-daily-upgrade.timer; systemctl start apt-daily-upgrade.timer'; done
        - name: Plan to add a bare host
          playbook: heartbeat
          options: [--check]
          with: {<<: *running, target: "heartbeat:heartbeat_spare", heartbeat_members: [node1, node2, node3]}
          prints: "^(?!.*(not healthy|systemctl start))(?=.*node3 is new).*node1, node2 are on one physical machine.*node1, node2 install updates"
        - name: Remove the Hyper-V data and the automatic updates
          shell: |
            {{ on_all }} 'rm -r /var/lib/hyperv /usr/bin/unattended-upgrade /etc/apt/apt.conf.d/99scenario
              systemctl mask --now apt-daily-upgrade.timer'; done

        - name: Plan to resolve the name of a node to a VIP
          playbook: heartbeat
          options: [--check]
          with:
            <<: *running
            node_addresses: ["{% raw %}{{ lab_networks.service.vips[0] if inventory_hostname == 'node1' else lab_addresses.service }}{% endraw %}"]
          prints: is a VIP, so the name of node1 would move with it

        - name: Name a time server that does not exist
          playbook: heartbeat
          with: {<<: *running, node_time_servers: [ntp.invalid]}
          fails: true
          prints: "finds no address for ntp.invalid.*node1 : ok=[0-9]+ changed=0"

        - name: Convert a script of resource.d for Pacemaker, and check that it is not treated as a unit
          at: node1
          shell: |
            cd "$(mktemp -d)"
            cp -a /etc/ha.d/. .
            install /bin/true resource.d/floatip
            echo node1 floatip LVM::vg0 Filesystem::/dev/vg0/a::/a > haresources
            hbctl migrate --to pacemaker --config-dir . > output
            if grep floatip.service output; then exit 1; fi
            sed -n '/Left to do/,$p' output | grep 'resource.d/floatip is a script'
            grep ocf:heartbeat:LVM output
            if grep 'has no counterpart' output | grep -E 'LVM|Filesystem'; then exit 1; fi

        - {name: Remove the broken service, shell: "{{ on_all }} 'rm /etc/systemd/system/broken.service; systemctl daemon-reload'; done"}
        - {name: Declare the cluster of the inventory, playbook: heartbeat}
