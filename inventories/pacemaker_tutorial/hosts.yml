---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The classic pair: host names, time, SSH between the nodes, pcs, and a web server behind a VIP.
#
#   ansible-playbook -i inventories/pacemaker_tutorial playbooks/pacemaker.yml
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    pacemaker:
      hosts:
        node1: {ansible_host: 192.168.122.168}
        node2: {ansible_host: 192.168.122.169}
