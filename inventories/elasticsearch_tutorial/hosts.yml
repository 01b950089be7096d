---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The classic three nodes. Each may become master, and each holds data.
#
#   ansible-playbook -i inventories/elasticsearch_tutorial playbooks/elasticsearch.yml
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    elasticsearch:
      hosts:
        es-node1: {ansible_host: 192.168.1.184}
        es-node2: {ansible_host: 192.168.1.185}
        es-node3: {ansible_host: 192.168.1.186}
