---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fails unless every Tomcat serves its applications, and every balancer serves every page of its sites.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'tomcat') }}"

- name: Health of Tomcats and balancers
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    # Without variables of the role, verify asks the hosts whether they are Tomcats or balancers.
    tomcat_group: "{{ lookup('steadfast.ha.cluster_group', 'tomcat') if __tomcat_is_declared | bool else 'tomcat' }}"
    __tomcat_is_declared: "{{ ansible_play_hosts_all | map('extract', hostvars) | map('select', 'match', 'tomcat_') | map('list') | select | list != [] }}"
    mod_jk_group: "{{ lookup('steadfast.ha.cluster_group', 'mod_jk') }}"
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.tomcat
        tasks_from: verify
