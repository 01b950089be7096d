---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three machines with two instances each: three shards, each with a replica on another machine.
#
#   ansible-playbook -i inventories/redis_cluster_three playbooks/redis_cluster.yml --check --diff    # what would happen
#   ansible-playbook -i inventories/redis_cluster_three playbooks/redis_cluster.yml                   # apply it
#   ansible-playbook -i inventories/redis_cluster_three playbooks/redis_cluster_verify.yml            # check the health
#   ansible-playbook -i inventories/redis_cluster_three playbooks/redis_cluster_move.yml -e ha_node=cache2
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    redis_cluster:
      hosts:
        cache1: {ansible_host: 192.0.2.21}
        cache2: {ansible_host: 192.0.2.22}
        cache3: {ansible_host: 192.0.2.23}
