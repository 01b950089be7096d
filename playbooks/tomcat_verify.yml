---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fails unless every Tomcat serves its applications, and every balancer serves every page of its sites.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ target | default('tomcat') }}{{ ',' if ',' in target | default('') else ':' }}{{ balancers | default('mod_jk') }}"

- name: Health of Tomcats and balancers
  hosts: *hosts
  become: true
  gather_subset: ['!all', '!min', distribution, network, platform, selinux]
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.tomcat
        tasks_from: verify
