---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds a corosync and Pacemaker cluster from the inventory group "pacemaker", or changes a running one: it also adds, removes and replaces nodes.
# A second run reports changed=0 and moves nothing. Hosts of the group "pacemaker_qnetd", if there are any, run the quorum device.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"
    __target_has_tags: true

- name: Set up qnetd
  hosts: &qnetd >-
    {{ 'all:!all' if query('steadfast.ha.cluster_hosts', 'pacemaker') == ['all:!all']
       else qnetd | default('pacemaker_qnetd' if 'pacemaker_qnetd' in groups else 'all:!all') }}
  become: true
  tasks:
    - name: Run qnetd
      ansible.builtin.include_role:
        name: steadfast.ha.pacemaker
        tasks_from: qnetd
      tags: [always]

- name: Pacemaker cluster
  hosts: *hosts
  vars:
    __cluster_is_own_playbook: true
    pacemaker_group: "{{ lookup('steadfast.ha.cluster_group', 'pacemaker') }}"
    # The firewall of qnetd opens after this play.
    __pacemaker_checked_later: "{{ ['device'] if groups[qnetd | default('pacemaker_qnetd')] | default([]) else [] }}"
  become: true
  gather_facts: true
  # No serial: the role plans all members together, and changes one at a time where that is needed.
  # For a member that is down on purpose: -e '{"pacemaker_absent_members": ["db3"]}'.
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role pacemaker, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.pacemaker, rolespec_validate: false}

# The addresses of the members are known by now. A member that is down keeps its firewall rule.
- name: Let the members reach qnetd
  hosts: *qnetd
  become: true
  gather_facts: false
  vars:
    __members: "{{ query('ansible.builtin.inventory_hostnames', *query('steadfast.ha.cluster_hosts', 'pacemaker')) }}"
    node_members: "{{ ansible_play_hosts_all + __members }}"
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Open the port of qnetd
      ansible.builtin.import_role: {name: steadfast.ha.pacemaker, tasks_from: qnetd_port, rolespec_validate: false}
      tags: [always]
      vars:
        # Other clusters may use this qnetd, too. It tells them apart by their names.
        __node_cluster_names:
          qnetd: "{{ __members | map('extract', hostvars) | map(attribute='__cluster_host.params.cluster_name', default='') | select | list }}"
        __node_openings_of_play:
          - name: qnetd
            protocol: tcp
            port: >-
              {{ __members | map('extract', hostvars) | map(attribute='pacemaker_qdevice', default={})
                 | map(attribute='port', default=5403) | map('int') | unique | sort }}
            from: "{{ __members }}"

- name: Check the vote of the quorum device
  hosts: "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') if groups[qnetd | default('pacemaker_qnetd')] | default([]) else 'all:!all' }}"
  become: true
  gather_facts: false
  tasks:
    - name: Read the variables for the health check
      ansible.builtin.import_tasks: tasks/pacemaker_variables.yml
      tags: [config]

    - name: Check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_health.yml
      tags: [config]
