---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Members
elasticsearch_group: elasticsearch
elasticsearch_members: "{{ groups[elasticsearch_group] | default([]) }}"
elasticsearch_absent_members: []
elasticsearch_leaving: []
elasticsearch_cluster_name: steadfast
elasticsearch_node_name: "{{ inventory_hostname }}"
elasticsearch_node_roles: null
elasticsearch_zone: ""
elasticsearch_wipe_data: ""

# Program
elasticsearch_install: repository
elasticsearch_source: {}
elasticsearch_repository_url: https://artifacts.elastic.co
elasticsearch_repository_key_fingerprint: 46095ACC8548582C1A2699A9D27D666CD88E42B4
elasticsearch_prefix: /opt
elasticsearch_home: ""
elasticsearch_java_packages: []
elasticsearch_java_home: "{{ '/usr' if elasticsearch_java_packages else '' }}"
elasticsearch_plugins: []

# Network
elasticsearch_address: >-
  {{ (ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address | default('')) | first) | default('') }}
elasticsearch_cluster_network_enabled: false
elasticsearch_transport_address: >-
  {{ (node_cluster_address | default('') | split('/') | first) if elasticsearch_cluster_network_enabled | bool else elasticsearch_address }}
elasticsearch_bind: "{{ [elasticsearch_address, '_local_'] }}"
elasticsearch_http_port: 9200
elasticsearch_transport_port: 9300
elasticsearch_client_sources: []

# Settings
elasticsearch_heap: ""
elasticsearch_memory_percent: 50
elasticsearch_jvm_options: []
elasticsearch_fault_interval_ms: 1000
elasticsearch_fault_timeout_ms: 10000
elasticsearch_fault_retries: 3
elasticsearch_publish_timeout_ms: 30000
elasticsearch_config: {}
elasticsearch_repository_paths: []

# Objects in the cluster
elasticsearch_component_templates: {}
elasticsearch_index_templates: {}
elasticsearch_snapshot_repositories: {}
elasticsearch_snapshot_policies: {}

# Snapshots, for backup, restore and restore_drill
elasticsearch_snapshot_indices: ["*"]
elasticsearch_snapshot_timeout: 3600

# Security
elasticsearch_security_enabled: null
elasticsearch_ca_dir: ""
elasticsearch_certificate_names: []
elasticsearch_certificate_days: 730
elasticsearch_transport_tls: {}
elasticsearch_http_tls: {}
elasticsearch_user: elastic
elasticsearch_password: ""
elasticsearch_former_password: ""
elasticsearch_security_roles: {}
elasticsearch_users: {}
elasticsearch_keystore: {}

# Machine and unit
elasticsearch_sysctl:
  vm.max_map_count: 1048576
  vm.swappiness: 1
elasticsearch_memory_lock_enabled: false
elasticsearch_limit_nofile: 65536
elasticsearch_limit_nproc: 4096
elasticsearch_enabled: true
elasticsearch_unit_extra: ""
elasticsearch_config_dir: /etc/elasticsearch
elasticsearch_data_dir: /var/lib/elasticsearch
elasticsearch_log_dir: /var/log/elasticsearch
elasticsearch_work_dir: /var/lib/steadfast-elasticsearch
elasticsearch_runtime_dir: /run
elasticsearch_unit_dir: /etc/systemd/system
elasticsearch_service_name: elasticsearch
elasticsearch_service_user: elasticsearch
elasticsearch_service_group: elasticsearch

# Templates
elasticsearch_config_template: elasticsearch.yml.j2
elasticsearch_jvm_options_template: steadfast.options.j2
elasticsearch_unit_template: elasticsearch.service.j2

# Changes
elasticsearch_replace_config: false
elasticsearch_settle_timeout: 120
elasticsearch_drain_timeout: 600

# Ports that the role node opens
elasticsearch_firewall_openings:
  - name: elasticsearch transport
    protocol: tcp
    port: ["{{ elasticsearch_transport_port }}"]
    from: "{{ elasticsearch_members }}"
  - name: elasticsearch http
    protocol: tcp
    port: ["{{ elasticsearch_http_port }}"]
    from: "{{ elasticsearch_members + elasticsearch_client_sources }}"
