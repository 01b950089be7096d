---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Two web servers with two virtual addresses, one IPv4 and one IPv6.
#
#   ansible-playbook -i inventories/keepalived_pair playbooks/keepalived.yml --check --diff    # what would happen
#   ansible-playbook -i inventories/keepalived_pair playbooks/keepalived.yml                   # apply it
#   ansible-playbook -i inventories/keepalived_pair playbooks/keepalived_verify.yml            # check the health
#   ansible-playbook -i inventories/keepalived_pair playbooks/keepalived_drain.yml -e ha_node=web1
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    keepalived:
      hosts:
        web1:
          ansible_host: 192.0.2.11
          node_addresses: [192.0.2.11, "2001:db8::11"]
        web2:
          ansible_host: 192.0.2.12
          node_addresses: [192.0.2.12, "2001:db8::12"]
