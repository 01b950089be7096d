---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Migrates a heartbeat pair to Pacemaker, back, and to Pacemaker again, while the client probes. At the end, the resources have the names
# from the conversion.
- name: Remove the cluster
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Stop the cluster daemons
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
        enabled: false
      loop: [pacemaker.service, corosync-qdevice.service, corosync.service]

    - name: Delete the cluster files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/corosync/corosync.conf
        - /etc/corosync/authkey
        - /var/lib/pacemaker/cib
        - /var/lib/corosync

    - name: Restore the directories of the packages
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "0750"
      loop:
        - {path: /var/lib/pacemaker/cib, owner: hacluster, group: haclient}
        - {path: /var/lib/corosync, owner: root, group: root}

- name: Form a heartbeat pair with the same service
  hosts: pacemaker
  vars:
    heartbeat_group: pacemaker
    heartbeat_links:
      - {type: ucast, network: "{{ lab_networks.service.ipv4 }}"}
    heartbeat_link_addresses: "{{ {lab_networks.service.ipv4: lab_addresses.service} }}"
    heartbeat_keepalive: 200ms
    # This becomes a token timeout of 2.3 s. A late token on two busy cores must not cause fencing.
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

- name: Convert the files of heartbeat
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    reviewed: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"

- name: Review the converted variables
  hosts: localhost
  gather_facts: false
  tasks:
    # The inventory already has the fence devices. Its web server must not run a second time.
    - name: Add the missing variables
      ansible.builtin.lineinfile:
        path: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"
        line: "{{ item }}"
        regexp: "^{{ item.split(':')[0] }}:"
      loop:
        - "pacemaker_web_servers: []"
        # heartbeat had one link, so the cluster that is made of it has one
        - "pacemaker_links: []"

- name: Watch the migration
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: migration

- name: Switch to Pacemaker
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: switch
    reviewed: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"

- name: Evaluate the migration
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: migration
    watch_title: A heartbeat pair becomes a pacemaker cluster
    watch_text: the cluster is built beside heartbeat and takes its resources over
    # heartbeat stops nginx and the address, then the cluster starts both: one stop, one start, and the cluster's decision between them
    watch_budgets: {"*": 9000}

- name: Record the state after the switch
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
        expected_nodes: [node1, node2]
      register: migration_state

    - name: Read the state of the services
      ansible.builtin.service_facts:
      register: unit_facts

    - name: Record the states of the cluster and of heartbeat
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: migration
        record_data:
          states: "{{ ansible_play_hosts_all | map('extract', hostvars, 'migration_state') | list }}"
          heartbeat_units: "{{ ansible_play_hosts_all | map('extract', hostvars, ['unit_facts', 'ansible_facts', 'services', 'heartbeat.service']) | list }}"

- name: Watch the rollback
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: rollback

- name: Switch back to heartbeat
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: back

- name: Evaluate the rollback
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: rollback
    watch_title: The pacemaker cluster becomes a heartbeat pair again
    watch_text: the cluster stops, heartbeat starts
    # Both daemons start, and wait for each other before they take a resource.
    watch_budgets: {"*": 45000}

- name: Switch to Pacemaker again
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: switch
    reviewed: "{{ scenario_proof }}/pacemaker_from_heartbeat.yml"

- name: Finish the migration
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_to_pacemaker
  vars:
    step: finish
