---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Two web servers and one virtual address.
#
#   ansible-playbook -i inventories/heartbeat_pair playbooks/heartbeat.yml --check --diff    # what would happen
#   ansible-playbook -i inventories/heartbeat_pair playbooks/heartbeat.yml                   # apply it
#   ansible-playbook -i inventories/heartbeat_pair playbooks/heartbeat_verify.yml            # check the health
#
# The names are those by which the cluster knows its nodes; the machines keep theirs. Put the addresses at which Ansible reaches them here.
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    heartbeat:
      hosts:
        web1:
          ansible_host: 192.0.2.11
        web2:
          ansible_host: 192.0.2.12
    # Not a node: a machine that uses the service as its users do. Drills measure from here.
    clients:
      hosts:
        client1:
          ansible_host: 192.0.2.21
