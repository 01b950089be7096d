---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three Tomcat workers that share their sessions, behind two Apache balancers that share an address.
#
#   ansible-playbook -i inventories/tomcat_mod_jk playbooks/tomcat.yml --check       # what would happen
#   ansible-playbook -i inventories/tomcat_mod_jk playbooks/tomcat.yml               # workers and balancers
#   ansible-playbook -i inventories/tomcat_mod_jk playbooks/keepalived.yml           # the shared address
#   ansible-playbook -i inventories/tomcat_mod_jk playbooks/tomcat_verify.yml        # check the health
#   ansible-playbook -i inventories/tomcat_mod_jk playbooks/tomcat_drain.yml -e ha_node=app1
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    tomcat:
      # tomcat_address: where the balancers reach this Tomcat
      hosts:
        app1: {ansible_host: 192.0.2.21, tomcat_address: 192.0.2.21, node_addresses: [192.0.2.21]}
        app2: {ansible_host: 192.0.2.22, tomcat_address: 192.0.2.22, node_addresses: [192.0.2.22]}
        app3: {ansible_host: 192.0.2.23, tomcat_address: 192.0.2.23, node_addresses: [192.0.2.23]}
    mod_jk:
      hosts:
        lb1: {ansible_host: 192.0.2.11, mod_jk_addresses: [192.0.2.11], node_addresses: [192.0.2.11]}
        lb2: {ansible_host: 192.0.2.12, mod_jk_addresses: [192.0.2.12], node_addresses: [192.0.2.12]}
    # the balancers share an address
    keepalived:
      children:
        mod_jk: {}
