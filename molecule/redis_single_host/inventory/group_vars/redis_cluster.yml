---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

# 7 on Debian 12, 8 on Debian 13; Valkey is what redis_cluster runs on the latter
redis_cluster_flavour: redis
redis_cluster_address: "{{ lab_addresses.service }}"
redis_cluster_instances: [{port: 7000}, {port: 7001}, {port: 7002}, {port: 7003}, {port: 7004}, {port: 7005}]
redis_cluster_anti_affinity: preferred
redis_cluster_node_timeout: 2000
redis_cluster_maxmemory: 64mb
redis_cluster_client_sources: ["{{ hostvars.client.lab_addresses.service }}"]
redis_cluster_users:
  - name: probe
    passwords: ["{{ scenario_probe_password }}"]
    rules: ~* &* +@all -@admin
# Do not change kernel settings that containers share with their host.
redis_cluster_sysctl:
  net.core.somaxconn: 1024
redis_cluster_transparent_hugepages: unmanaged
redis_cluster_limit_nofile: 10000
node_addresses: ["{{ lab_addresses.service }}"]
node_manage_firewall: true
