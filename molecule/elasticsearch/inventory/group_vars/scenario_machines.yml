---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# the lab's connection is root already
ansible_become: false

elasticsearch_cluster_name: imooc-es-cluster
elasticsearch_version: "{{ scenario_archive.version }}"
elasticsearch_install: archive
elasticsearch_source: "{{ scenario_source }}"
elasticsearch_java_packages:
  - "{{ 'java-21-openjdk-headless' if lab_os_family == 'RedHat' else 'openjdk-17-jre-headless' if lab_release == 'bookworm' else 'openjdk-21-jre-headless' }}"
# Three ways to set lab_addresses.service.
elasticsearch_address: "{{ {'node2': '_eth0_', 'node3': '0.0.0.0'}[inventory_hostname] | default(lab_addresses.service) }}"
elasticsearch_client_sources: ["{{ hostvars.client.lab_addresses.service }}"]
# Most parts ask without a login. tests/examples has the default, and the long list has clusters with their own secrets.
elasticsearch_security_enabled: false
elasticsearch_repository_paths: [/srv/shared/snapshots]

elasticsearch_component_templates:
  compact: {template: {settings: {codec: best_compression}}}
elasticsearch_index_templates:
  scenario: {index_patterns: ["logs-*"], composed_of: [compact], template: {settings: {number_of_shards: 3, number_of_replicas: 1}}}
elasticsearch_snapshot_repositories:
  disk: {type: fs, settings: {location: /srv/shared/snapshots}}

# Three nodes and the drills share two cores.
elasticsearch_settle_timeout: 300
elasticsearch_heap: 384m
# A container cannot have more than its host allows. The lab's archive accepts this; the vendor's needs 65535.
elasticsearch_limit_nofile: 10000
# Do not change kernel settings that containers share with their host.
elasticsearch_sysctl: {}

# A node is removed after 2 * (0.5 s + 1.5 s) without an answer. A new master waits 2 s for it.
elasticsearch_fault_interval_ms: 500
elasticsearch_fault_timeout_ms: 1500
elasticsearch_fault_retries: 2
elasticsearch_publish_timeout_ms: 2000

node_addresses: ["{{ lab_addresses.service }}"]
node_manage_firewall: true
