---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three servers with a web server that one of them runs, two networks between them, and their management boards to fence by.
#
#   ansible-playbook -i inventories/pacemaker_three playbooks/pacemaker.yml --check --diff    # what would happen
#   ansible-playbook -i inventories/pacemaker_three playbooks/pacemaker.yml                   # apply it
#   ansible-playbook -i inventories/pacemaker_three playbooks/pacemaker_verify.yml            # check the health
#   ansible-playbook -i inventories/pacemaker_three playbooks/pacemaker_drain.yml -e ha_node=web1
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    pacemaker:
      hosts:
        web1: {ansible_host: 192.0.2.11, pacemaker_addresses: [198.51.100.11, 192.0.2.11], board: 203.0.113.11}
        web2: {ansible_host: 192.0.2.12, pacemaker_addresses: [198.51.100.12, 192.0.2.12], board: 203.0.113.12}
        web3: {ansible_host: 192.0.2.13, pacemaker_addresses: [198.51.100.13, 192.0.2.13], board: 203.0.113.13}
