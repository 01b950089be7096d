---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What can't work is refused on every node, and no node is touched, not even those where it would do no harm.

- name: Let a stranger speak VRRP on the segment
  hosts: lab_clients
  gather_facts: false
  tasks:
    # an advert of virtual router 77 five times a second, for as long as the refusals take at most
    - name: Advertise
      ansible.builtin.command:
        argv:
          - python3
          - -c
          - |
            import socket, sys, time
            out = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112)
            out.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(sys.argv[1]))
            out.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, 255)
            for _ in range(600):
                out.sendto(bytes([0x21, 77, 100, 1, 0, 1, 0, 0]), ("224.0.0.18", 0))
                time.sleep(0.2)
          - "{{ lab_addresses.service }}"
      async: 130
      poll: 0
      changed_when: false

- name: Ask for what can't work
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Look at the configuration
      ansible.builtin.stat:
        path: /etc/keepalived/keepalived.conf
        checksum_algorithm: sha256
      register: conf_before

    - name: Look at the daemon
      steadfast.ha.keepalived_info:
      register: daemon_before

    - name: Ask for it
      ansible.builtin.include_tasks: tasks/refused.yml
      loop:
        - words: "node2: keepalived.conf:[0-9]+ .*keepalived does not accept this: .*no_such_keyword"
          instances: "{{ keepalived_instances }}"
          spoiled: node2
        - words: same virtual_router_id 51 on one segment
          instances: "{{ keepalived_instances + [scenario_third | combine({'virtual_router_id': 51})] }}"
        - words: "{{ hostvars.client.lab_addresses.service }}, which is not in this group, advertises virtual_router_id 77"
          instances: "{{ keepalived_instances + [scenario_third | combine({'virtual_router_id': 77})] }}"
        - words: "do not hear each other.* web changes virtual_router_id"
          instances: "{{ [keepalived_instances[0] | combine({'virtual_router_id': 53})] + keepalived_instances[1:] }}"
        - words: "{{ hostvars.node1.lab_addresses.service }} is on eth0 of node1 already, and keepalived did not put it there"
          instances: "{{ keepalived_instances + [scenario_third | combine({'addresses': [{'ip': hostvars.node1.lab_addresses.service}]})] }}"
        - words: has no interface 'eth7'; did you mean 'eth
          instances: "{{ keepalived_instances + [scenario_third | combine({'interface': 'eth7'})] }}"
      loop_control:
        loop_var: asked
        label: "{{ asked.words }}"
      vars:
        scenario_third:
          name: third
          virtual_router_id: 78
          network: "{{ lab_networks.service.ipv4 }}"
          addresses: [{ip: "{{ lab_networks.service.vips[2] }}", prefix: "{{ lab_networks.service.prefix }}"}]

    - name: Look at the configuration again
      ansible.builtin.stat:
        path: /etc/keepalived/keepalived.conf
        checksum_algorithm: sha256
      register: conf_after

    - name: Look at the daemon again
      steadfast.ha.keepalived_info:
      register: daemon_after

    - name: Fail if anything was touched
      ansible.builtin.assert:
        that:
          - conf_after.stat.checksum == conf_before.stat.checksum
          - conf_after.stat.mtime == conf_before.stat.mtime
          - daemon_after.pid == daemon_before.pid
          - daemon_after.held_here == daemon_before.held_here
          - daemon_after.instances.web.last_transition == daemon_before.instances.web.last_transition
        fail_msg: A request that was refused changed something.
        quiet: true
