---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Invalid variables are refused. No node changes, not even one on which they would do no harm.

- name: Send VRRP adverts from a foreign host
  hosts: lab_clients
  gather_facts: false
  tasks:
    # Five adverts per second. They must last until the step that expects them.
    - name: Advertise virtual router 77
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

- name: Record the state before the refusals
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: refusals_before}

- name: Try invalid variables
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Expect a refusal that changes nothing
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      loop_control: {loop_var: case, label: "{{ case.refusal }}"}
      vars:
        step: {refusal: "{{ case.refusal }}", unchanged: true}
        keepalived_instances: "{{ case.instances | default(scenario_instances) }}"
        keepalived_host_extra: "{{ case.host_extra[inventory_hostname] | default('') }}"
        scenario_instances: "{{ hostvars.node1.keepalived_instances }}"
        scenario_third:
          name: third
          virtual_router_id: 78
          network: "{{ lab_networks.service.ipv4 }}"
          addresses: [{ip: "{{ lab_networks.service.vips[2] }}", prefix: "{{ lab_networks.service.prefix }}"}]
      loop:
        - refusal: "{{ hostvars.client.lab_addresses.service }}, which is not in this group, advertises virtual_router_id 77"
          instances: "{{ scenario_instances | list + [scenario_third | combine({'virtual_router_id': 77})] }}"
        - refusal: "(?s)node2: keepalived.conf:[0-9]+ .*keepalived does not accept this: .*no_such_keyword"
          host_extra: {node2: no_such_keyword yes}
        - refusal: same virtual_router_id 51 on one segment
          instances: "{{ scenario_instances | list + [scenario_third | combine({'virtual_router_id': 51})] }}"
        - refusal: "(?s)do not hear each other.* web changes virtual_router_id"
          instances: "{{ [scenario_instances[0] | combine({'virtual_router_id': 53})] + scenario_instances[1:] | list }}"
        - refusal: "{{ hostvars.node1.lab_addresses.service }} is on eth0 of node1 already, and keepalived did not put it there"
          instances: "{{ scenario_instances | list + [scenario_third | combine({'addresses': [{'ip': hostvars.node1.lab_addresses.service}]})] }}"
        - refusal: has no interface 'eth7'; did you mean 'eth
          instances: "{{ scenario_instances | list + [scenario_third | combine({'interface': 'eth7'})] }}"

- name: Record the state after the refusals
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: refusals_after}
