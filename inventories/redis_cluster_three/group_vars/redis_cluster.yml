---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

redis_cluster_instances:
  - {port: 7000}
  - {port: 7001}
# Ansible cannot read the address of a machine that is down
redis_cluster_address: "{{ ansible_host }}"
redis_cluster_node_timeout: 5000
# Each instance gets half of 60 % of the machine's memory, or of its container's. Or set the amount:
# redis_cluster_maxmemory: 4gb

# An application with its own user, which may do nothing but read and write its keys. The hash is that of a password:
#   printf %s "$PASSWORD" | sha256sum
# redis_cluster_users:
#   - name: shop
#     password_hashes: [THE-64-DIGITS]
#     rules: ~shop:* &shop:* +@read +@write +@connection +cluster|slots +cluster|shards

# Clients come from here; the bus is open for the members only. (nftables; leave it false where something else manages it.)
redis_cluster_client_sources: [192.0.2.0/24]
node_manage_firewall: true
