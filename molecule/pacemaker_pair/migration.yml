---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The way up: the pair as it was before, with heartbeat, then taken over, given back, and taken over again, each time under the eyes of the client.
# It ends as it began, with a cluster; its resources have the names that the conversion gives them.
- name: Undo the cluster, as if it had never been there
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Stop it
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
        enabled: false
      loop: [pacemaker.service, corosync-qdevice.service, corosync.service]

    - name: Forget it
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/corosync/corosync.conf
        - /etc/corosync/authkey
        - /var/lib/pacemaker/cib
        - /var/lib/corosync

    - name: Leave the folders that the packages brought
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "0750"
      loop:
        - {path: /var/lib/pacemaker/cib, owner: hacluster, group: haclient}
        - {path: /var/lib/corosync, owner: root, group: root}

- name: Form the heartbeat pair that serves the same
  hosts: pacemaker
  vars:
    heartbeat_group: pacemaker
    heartbeat_links:
      - {type: ucast, network: "{{ lab_networks.service.ipv4 }}"}
    heartbeat_link_addresses: "{{ {lab_networks.service.ipv4: lab_addresses.service} }}"
    heartbeat_keepalive: 200ms
    # becomes a token of 2.3 s: one that is late on two busy cores is no reason to fence
    heartbeat_deadtime: "5"
    heartbeat_initdead: "15"
    heartbeat_auto_failback: false
    heartbeat_vip_groups:
      - node: node1
        addresses: [{ip: "{{ lab_networks.service.vips[0] }}", prefix: "{{ lab_networks.service.prefix }}", device: eth0}]
        services: [nginx]
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ heartbeat_members }}"
    - role: steadfast.ha.heartbeat

- name: Convert its files
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    reviewed: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"

- name: Review them, as somebody would
  hosts: localhost
  gather_facts: false
  tasks:
    # How nodes are fenced is in the inventory already. What the cluster ran before is not to run twice.
    - name: Say what is missing
      ansible.builtin.lineinfile:
        path: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"
        line: "{{ item }}"
        regexp: "^{{ item.split(':')[0] }}:"
      loop:
        - "pacemaker_web_servers: []"
        # heartbeat had one link, so the cluster that is made of it has one
        - "pacemaker_links: []"

- name: Watch the first way up
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: way_up

- name: Take the pair over
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: switch
    reviewed: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"

- name: Judge the first way up
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: way_up
    watch_title: A heartbeat pair becomes a pacemaker cluster
    watch_text: the cluster is built beside heartbeat and takes its resources over
    # heartbeat stops nginx and the address, then the cluster starts both: one stop, one start, and the cluster's decision between them
    watch_budgets: {"*": 9000}

- name: See that it is the cluster that serves now
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask the cluster
      steadfast.ha.pacemaker_info:
        expected_nodes: [node1, node2]
      register: migration_seen

    - name: Look for heartbeat
      ansible.builtin.service_facts:

    - name: Fail unless heartbeat rests and the cluster runs the address
      ansible.builtin.assert:
        that:
          - migration_seen.problems | length == 0
          - migration_seen.resources['nginx'].active
          - ansible_facts['services']['heartbeat.service'].state != 'running'
          - ansible_facts['services']['heartbeat.service'].status == 'disabled'

- name: Watch the way back
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: way_back

- name: Give everything back to heartbeat
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: back

- name: Judge the way back
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: way_back
    watch_title: The pacemaker cluster becomes a heartbeat pair again
    watch_text: the cluster stops, heartbeat starts
    # both daemons start again and look for each other before they take anything
    watch_budgets: {"*": 45000}

- name: Take the pair over once more
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: switch
    reviewed: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"

- name: Burn the bridge
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: finish
