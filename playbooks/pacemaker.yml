---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Makes the hosts of the inventory group "pacemaker" a corosync and pacemaker cluster, or changes a running one. Run it again after every
# change of variables; a second run reports changed=0 and moves nothing. Hosts of the group "pacemaker_qnetd", if there are any, vote.
- name: Check of the variables, before the third party is changed
  hosts: &with_qnetd "{{ target | default('pacemaker') if groups[qnetd | default('pacemaker_qnetd')] | default([]) else 'all:!all' }}"
  vars:
    __node_is_checking: true
  become: true
  roles: &roles
    - role: steadfast.ha.node
      vars:
        node_members: "{{ pacemaker_members }}"
    - role: steadfast.ha.pacemaker

- name: Third party that votes
  hosts: "{{ qnetd | default('pacemaker_qnetd') }}"
  become: true
  tasks:
    - name: Run qnetd
      ansible.builtin.include_role:
        name: steadfast.ha.pacemaker
        tasks_from: qnetd

- name: Pacemaker cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('pacemaker') }}"
    # the firewall of the third party opens after this play
    __pacemaker_checked_later: "{{ ['device'] if groups[qnetd | default('pacemaker_qnetd')] | default([]) else [] }}"
  vars_files: [vars/target.yml]
  become: true
  # Whether a node may be touched depends on all of them, so no serial: what has to go one at a time does so by itself. A member that is
  # down on purpose: -e '{"pacemaker_absent_members": ["db3"]}'.
  roles: *roles

# The members have told their addresses by now. A member that is down keeps what it was let in by.
- name: Way of the members to the third party
  hosts: "{{ qnetd | default('pacemaker_qnetd') }}"
  become: true
  gather_facts: false
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ ansible_play_hosts_all + groups[target | default('pacemaker')] }}"
        __node_openings_of_play:
          - name: qnetd
            protocol: tcp
            port: >-
              {{ groups[target | default('pacemaker')] | map('extract', hostvars) | map(attribute='pacemaker_qdevice', default={})
                 | map(attribute='port', default=5403) | map('int') | unique | sort }}
            from: "{{ groups[target | default('pacemaker')] }}"

- name: Vote of the third party
  hosts: *with_qnetd
  become: true
  gather_facts: false
  tasks:
    - name: Check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_health.yml
