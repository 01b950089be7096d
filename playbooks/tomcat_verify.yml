---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fails unless every Tomcat serves its applications, and every balancer serves every page of its sites.
- name: Hosts to check
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Fail if the target group has no hosts
      ansible.builtin.include_tasks: tasks/hosts_to_check.yml
      vars:
        hosts_to_check: "{{ target | default('tomcat') }}:{{ balancers | default('mod_jk') }}"

- name: Health of Tomcats and balancers
  hosts: "{{ target | default('tomcat') }}:{{ balancers | default('mod_jk') }}"
  become: true
  gather_subset: ['!all', '!min', distribution, network, platform, selinux]
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.tomcat
        tasks_from: verify
