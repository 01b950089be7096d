---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Repairs outages with the playbooks. Each run ends with a health check. The keys are read at the end.
- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Break the cluster, and run the role
  hosts: redis_cluster
  gather_facts: false
  vars:
    scenario_stop: systemctl stop 'steadfast-redis@*'
    scenario_other: "{{ lab_networks.service.vips[groups.redis_cluster.index(inventory_hostname)] }}"
  tasks:
    - name: Inject and repair each fault
      ansible.builtin.include_tasks: tasks/break_and_repair.yml
      # The list must be equal on all hosts. Otherwise each host would include the role alone.
      loop:
        - title: replicas cannot log in
          command: >-
            for at in /run/steadfast-redis/*/socket; do printf 'config set masterauth wrong\nclient kill type master\n'
            | REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) {{ scenario_cli }} -s $at; done
        - title: all machines come back with other addresses
          command: "{{ scenario_stop }}; ip address add $OTHER/32 dev eth0"
          is_moved: true
          allow: [start_stopped]
        - title: the addresses go away under running instances
          command: ip address del $OTHER/32 dev eth0
        - title: every nodes.conf is lost
          command: "{{ scenario_stop }}; truncate --size=0 /var/lib/steadfast-redis/700[01]/nodes.conf"
          allow: [start_stopped, merge_keys]
        - title: a replica has a copy of the directory of another instance
          command: >-
            cd /var/lib/steadfast-redis; grep -q myself,slave 7001/nodes.conf || exit 0;
            systemctl stop steadfast-redis@7001; rm -r 7001; cp -a 7000 7001
          allow: [start_stopped, reset_copy]
      loop_control:
        loop_var: fault
        label: "{{ fault.title }}"

- name: Put two of three masters on one machine
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_move
  vars: {ha_node: node3}

- name: Lose that machine
  hosts: node3
  gather_facts: false
  tasks:
    # Without its socket, an instance cannot hand over.
    - name: Stop its instances
      ansible.builtin.shell: rm /run/steadfast-redis/700[01]/socket && systemctl stop steadfast-redis@7000 steadfast-redis@7001
      changed_when: true

- name: Take over without a majority
  hosts: node1,node2
  gather_facts: false
  tasks:
    - name: Repair the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars: {redis_cluster_state: present, redis_cluster_absent_members: [node3], redis_cluster_allowed_repairs: [takeover], __cluster_is_own_playbook: true}

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}

- name: Bring the machine back
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_fix
  vars: {redis_cluster_allowed_repairs: [start_stopped]}

- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread
