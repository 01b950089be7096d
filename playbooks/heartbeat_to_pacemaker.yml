---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Migrates a heartbeat pair to a pacemaker cluster on the same nodes, which have to be in the inventory group "pacemaker".
#   1. ansible-playbook steadfast.ha.heartbeat_to_pacemaker
#      reads ha.cf and haresources of a node and writes pacemaker_from_heartbeat.yml beside the inventory. Review it, and declare the fence
#      devices there or in the inventory. Nothing is changed on the nodes.
#   2. ansible-playbook steadfast.ha.heartbeat_to_pacemaker -e step=switch
#      builds the cluster beside the running heartbeat, keeps it in maintenance, and then lets it take the resources over: the one outage. When it does
#      not become healthy, heartbeat is started again.
#   3. ansible-playbook steadfast.ha.heartbeat_to_pacemaker -e step=back       at any time before step 4
#      Needs all members, because an unreachable one may run the resources. If one is certainly off: -e '{"pacemaker_absent_members": ["db3"]}'
#   4. ansible-playbook steadfast.ha.heartbeat_to_pacemaker -e step=finish     removes heartbeat's files
# Another file: -e reviewed=/path/to/file.yml. Other hosts: -e target=GROUP.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"
    __target_is_single: true

- name: Check the variables of the migration
  hosts: *hosts
  become: true
  gather_facts: true
  tasks:
    - name: Check the variables of the migration
      ansible.builtin.import_tasks: tasks/check_variables.yml
      vars:
        playbook_roles: [heartbeat, pacemaker]
        playbook_names:
          - step
          - reviewed
          - heartbeat_config_dir
          - heartbeat_service_name
          - heartbeat_udpport
          - pacemaker_absent_members
          - pacemaker_operation_timeout
          - pacemaker_config_dir
          - pacemaker_cib_dir
          - pacemaker_user
          - pacemaker_services

- name: Convert heartbeat's files to Pacemaker variables
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    from_heartbeat_file: "{{ __playbook.variables.reviewed | default(inventory_dir ~ '/pacemaker_from_heartbeat.yml') }}"
  tasks:
    - name: Write the variables of the cluster for review
      ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_convert.yml
      when: __playbook.variables.step | default('convert') == 'convert'

- name: Build the cluster beside heartbeat
  hosts: "{{ ((step | default('convert')) == 'switch') | ternary(query('steadfast.ha.cluster_hosts', 'pacemaker'), 'all:!all') }}"
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    pacemaker_group: "{{ lookup('steadfast.ha.cluster_group', 'pacemaker') }}"
    from_heartbeat_file: "{{ __playbook.variables.reviewed | default(inventory_dir ~ '/pacemaker_from_heartbeat.yml') }}"
    # the cluster knows its resources and leaves them alone: heartbeat still runs them
    pacemaker_maintenance: true
  pre_tasks:
    - name: Load the reviewed Pacemaker variables
      ansible.builtin.include_vars:
        file: "{{ from_heartbeat_file }}"

    - name: Lock the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.cluster
        tasks_from: lock_cluster
      vars:
        cluster_locked: {system: "{{ item }}", hosts: "{{ ansible_play_hosts }}"}
      loop: [heartbeat, pacemaker]

    - name: Fail unless heartbeat runs on all nodes
      ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_step.yml
      vars:
        __migration_goal: build
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role pacemaker, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.pacemaker, rolespec_validate: false}
      vars:
        # heartbeat is still needed, also for a rollback
        __node_openings_of_play:
          - {name: heartbeat, protocol: udp, port: "{{ __playbook.variables.heartbeat_udpport | default(694) }}", from: "{{ pacemaker_members }}"}

- name: Switch to Pacemaker, roll back, or remove heartbeat's files
  hosts: "{{ ((step | default('convert')) != 'convert') | ternary(query('steadfast.ha.cluster_hosts', 'pacemaker'), 'all:!all') }}"
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    pacemaker_group: "{{ lookup('steadfast.ha.cluster_group', 'pacemaker') }}"
  tasks:
    - name: Lock the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.cluster
        tasks_from: lock_cluster
      vars:
        cluster_locked: {system: "{{ item }}", hosts: "{{ ansible_play_hosts }}"}
      loop: [heartbeat, pacemaker]

    - name: Run the migration steps
      ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_step.yml
      vars:
        __migration_goal: "{{ __playbook.variables.step }}"
      # In check mode there is no cluster yet that could take over.
      when: __playbook.variables.step != 'switch' or not ansible_check_mode

    - name: Show the result
      steadfast.ha.cluster_verdict:
        title: heartbeat to Pacemaker
        msg: "{{ 'Nothing was changed.' if ansible_check_mode else 'The step ' ~ __playbook.variables.step ~ ' is done.' }}"
        release: "{{ ansible_play_hosts_all }}"
      run_once: true
