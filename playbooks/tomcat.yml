---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Sets up the hosts of the group "tomcat" with Tomcats that replicate their sessions, and those of the group "mod_jk" with an Apache in
# front of them. Run it again after every change of variables: running Tomcats are drained and changed one at a time.
# A host that is down on purpose: -e '{"tomcat_absent_members": ["app1"]}'.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'tomcat') }}"
    __target_has_tags: true

- name: Tomcats and balancers
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    tomcat_group: "{{ lookup('steadfast.ha.cluster_group', 'tomcat') }}"
    mod_jk_group: "{{ lookup('steadfast.ha.cluster_group', 'mod_jk') }}"
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role tomcat, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.tomcat, rolespec_validate: false}
