---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

redis_cluster_flavour: "{{ 'valkey' if lab_release == 'trixie' or lab_os_family == 'RedHat' else 'redis' }}"
redis_cluster_address: "{{ lab_addresses.service }}"
redis_cluster_instances: >-
  {{ [{'port': 7000}, {'port': 7001}] + ([{'port': 7002}] if scenario_is_grown | bool and inventory_hostname in ['node1', 'node2'] else []) }}
redis_cluster_node_timeout: 2000
redis_cluster_maxmemory: 64mb
redis_cluster_client_sources: ["{{ hostvars.client.lab_addresses.service }}"]
redis_cluster_tls_cert_file: /etc/steadfast-redis/tls.crt
redis_cluster_tls_key_file: /etc/steadfast-redis/tls.key
redis_cluster_tls_ca_file: /etc/steadfast-redis/tls.crt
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
# The commands of the drills look up their target.
node_manage_hosts: true
node_manage_firewall: true
# For the scenario's own queries.
scenario_nodes:
  - {name: "{{ inventory_hostname }}:7000", host: "{{ lab_addresses.service }}", port: 7000, machine: "{{ inventory_hostname }}"}
  - {name: "{{ inventory_hostname }}:7001", host: "{{ lab_addresses.service }}", port: 7001, machine: "{{ inventory_hostname }}"}
scenario_cli: "/usr/bin/{{ redis_cluster_flavour }}-cli"
scenario_local_cli: REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) {{ scenario_cli }} -s /run/steadfast-redis/7000/socket
