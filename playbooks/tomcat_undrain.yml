---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# ansible-playbook -i INVENTORY steadfast.ha.tomcat_undrain -e ha_node=NAME
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ target | default('tomcat') }}{{ ',' if ',' in target | default('') else ':' }}{{ balancers | default('mod_jk') }}"

- name: Undrain a node of the Tomcats and balancers
  hosts: *hosts
  become: true
  gather_facts: false
  tasks:
    - name: Plan and run the verb undrain
      ansible.builtin.import_role: {name: steadfast.ha.tomcat, tasks_from: verb}
      vars: {ha_verb: undrain}
