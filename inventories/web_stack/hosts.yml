---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A VIP, two Apaches, two Tomcats, Redis Cluster and Elasticsearch. See docs/examples/web-stack.md.
#
#   ansible-playbook -i inventories/web_stack steadfast.ha.site
#   ansible-playbook -i inventories/web_stack steadfast.ha.verify
#   ansible-playbook -i inventories/web_stack steadfast.ha.drill -e drill_confirm=yes -e ha_system=all
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
    # only the members reach the ports of a cluster
    node_manage_firewall: true
  children:
    mod_jk:
      hosts:
        lb1: {ansible_host: 192.0.2.11}
        lb2: {ansible_host: 192.0.2.12}
    keepalived:
      children:
        mod_jk: {}
    tomcat:
      hosts:
        app1: {ansible_host: 192.0.2.21}
        app2: {ansible_host: 192.0.2.22}
    elasticsearch:
      hosts: &data
        data1: {ansible_host: 192.0.2.31}
        data2: {ansible_host: 192.0.2.32}
        data3: {ansible_host: 192.0.2.33}
    redis_cluster:
      hosts: *data
