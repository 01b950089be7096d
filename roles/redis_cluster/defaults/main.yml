---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Members and topology
redis_cluster_group: redis_cluster
redis_cluster_members: "{{ groups[redis_cluster_group] | default([]) }}"
redis_cluster_absent_members: []
redis_cluster_mode: cluster
redis_cluster_instances:
  - port: 6379
redis_cluster_leaving: []
redis_cluster_failed_nodes: []
redis_cluster_replicas: 1
redis_cluster_masters: 0
redis_cluster_anti_affinity: required
redis_cluster_machine: "{{ inventory_hostname }}"
redis_cluster_failback_enabled: true
redis_cluster_allowed_repairs: []

# Network
redis_cluster_cluster_network_enabled: false
redis_cluster_address: >-
  {{ (node_cluster_address | default('') | split('/') | first) if redis_cluster_cluster_network_enabled | bool
  else (ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address | default('')) | first) | default('') }}
redis_cluster_bind: "{{ [redis_cluster_address, '127.0.0.1'] }}"
redis_cluster_protected_mode: true
redis_cluster_client_sources: []

# Server
redis_cluster_flavour: "{{ __redis_cluster_distribution.flavour }}"
redis_cluster_packages: []
redis_cluster_version: ""
redis_cluster_source: {}
redis_cluster_source_prefix: /opt
redis_cluster_build_packages: "{{ __redis_cluster_distribution.build_packages }}"
redis_cluster_binary: >-
  {{ (redis_cluster_source_prefix ~ '/' ~ redis_cluster_flavour ~ '-' ~ redis_cluster_source.version | default(''))
  if redis_cluster_source else '/usr' }}/bin/{{ redis_cluster_flavour }}-server

# redis.conf
redis_cluster_node_timeout: 5000
redis_cluster_appendonly: true
redis_cluster_append_fsync: everysec
redis_cluster_save_points: ["3600 1", "300 100", "60 10000"]
redis_cluster_maxmemory: ""
redis_cluster_maxmemory_policy: noeviction
redis_cluster_memory_percent: 60
redis_cluster_require_full_coverage: false
redis_cluster_config: {}

# Passwords and users
redis_cluster_password_enabled: true
redis_cluster_password: ""
redis_cluster_former_passwords: []
redis_cluster_users: []

# TLS
redis_cluster_tls_enabled: false
redis_cluster_tls_cert_file: ""
redis_cluster_tls_key_file: ""
redis_cluster_tls_ca_file: ""
redis_cluster_tls_client_auth: "no"
redis_cluster_tls_port_offset: 0
redis_cluster_keep_clear_port: false

# Node and units
redis_cluster_sysctl:
  vm.overcommit_memory: 1
  net.core.somaxconn: 4096
redis_cluster_transparent_hugepages: madvise
redis_cluster_manage_selinux: true
redis_cluster_limit_nofile: 65536
redis_cluster_memory_max: ""
redis_cluster_enabled: true
redis_cluster_unit_extra: ""
redis_cluster_config_dir: /etc/steadfast-redis
redis_cluster_data_dir: /var/lib/steadfast-redis
redis_cluster_runtime_dir: /run/steadfast-redis
redis_cluster_unit_dir: /etc/systemd/system
redis_cluster_tmpfiles_path: /etc/tmpfiles.d/steadfast-redis.conf
redis_cluster_service_name: steadfast-redis
redis_cluster_service_user: "{{ redis_cluster_flavour }}"

# Templates
redis_cluster_config_template: redis.conf.j2
redis_cluster_acl_template: users.acl.j2
redis_cluster_unit_template: steadfast-redis@.service.j2
redis_cluster_tmpfiles_template: tmpfiles.conf.j2

# Changes
redis_cluster_move_batch: 100
redis_cluster_move_pause: 0
redis_cluster_replace_config: false
redis_cluster_settle_timeout: 60

# The ports that the role node opens
redis_cluster_firewall_openings: >-
  {{ [{'name': 'redis clients', 'protocol': 'tcp', 'from': redis_cluster_members + redis_cluster_client_sources,
       'port': redis_cluster_instances | map(attribute='port') | map('int') | product([0, redis_cluster_tls_port_offset | int]) | map('sum') | unique}]
     + ([{'name': 'redis bus', 'protocol': 'tcp', 'from': redis_cluster_members,
          'port': redis_cluster_instances | map(attribute='port') | map('int') | product([10000]) | map('sum') | list}]
        if redis_cluster_mode == 'cluster' else []) }}
