---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Members
pacemaker_group: pacemaker
pacemaker_members: "{{ groups[pacemaker_group] | default([]) }}"
pacemaker_absent_members: []
pacemaker_node_name: "{{ inventory_hostname }}"
pacemaker_node_id: 0
pacemaker_votes: 1
pacemaker_cluster_name: "{{ pacemaker_group }}"

# Network and timers
pacemaker_transport: knet
pacemaker_cluster_network_enabled: true
pacemaker_addresses: >-
  {{ ((ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address | default('')))[:1]
  + ([node_cluster_address | default('') | split('/') | first] if pacemaker_cluster_network_enabled | bool and pacemaker_transport == 'knet' else []))
  | select | unique | list }}
pacemaker_links: []
pacemaker_link_mode: passive
pacemaker_crypto_cipher: aes256
pacemaker_crypto_hash: sha256
pacemaker_totem: {}
pacemaker_corosync_logging: {}

# Quorum
pacemaker_quorum: {}
pacemaker_qdevice: {}
pacemaker_qnetd_ca: "{{ __pacemaker_qnetd_ca.content | default('') }}"

# SBD
pacemaker_sbd_enabled: false
pacemaker_sbd_devices: []
pacemaker_sbd_watchdog: /dev/watchdog
pacemaker_sbd_options: {}
pacemaker_sbd_template: sbd.j2

# Templates
pacemaker_config_template: corosync.conf.j2
pacemaker_cib_template: cib.xml.j2
pacemaker_environment_template: pacemaker.j2

# Paths, units and the user
pacemaker_config_dir: /etc/corosync
pacemaker_cib_dir: /var/lib/pacemaker/cib
pacemaker_pcsd_dir: /var/lib/pcsd
pacemaker_environment_file: ""
pacemaker_user: hacluster
pacemaker_user_group: haclient
pacemaker_services:
  corosync: corosync.service
  qdevice: corosync-qdevice.service
  pacemaker: pacemaker.service
  pcsd: pcsd.service
pacemaker_qnetd_database_dir: /etc/corosync/qnetd/nssdb
pacemaker_qnetd_packages:
  - corosync-qnetd
pacemaker_qnetd_service_name: corosync-qnetd.service

# Key and password
pacemaker_authkey: ""
pacemaker_remote_key: ""
pacemaker_fence_xvm_key: ""
pacemaker_hacluster_password: ""
pacemaker_manage_pcs: true

# Packages and services
pacemaker_packages: []
pacemaker_agent_packages: []
pacemaker_repository: ""
pacemaker_upgrade: false
pacemaker_manage_time_sync: true
pacemaker_manage_selinux: true
pacemaker_environment: {}
pacemaker_enabled: true

# The CIB: properties, resources, constraints, fencing
# CIB variables: begin
pacemaker_scope: additive
pacemaker_absent: []
pacemaker_without_fencing: ""
pacemaker_properties: {}
pacemaker_default_properties:
  transition-delay: "{{ pacemaker_totem | steadfast.ha.pacemaker_settling_ms(pacemaker_members | length) }}ms"
pacemaker_resource_defaults: {}
pacemaker_default_resource_defaults:
  resource-stickiness: 100
pacemaker_operation_defaults: {}
pacemaker_secrets: {}
pacemaker_fence_devices: []
pacemaker_fence_levels: []
pacemaker_fence_delay: 10
pacemaker_link_monitor_enabled: true
pacemaker_resources: []
pacemaker_web_servers: []
pacemaker_groups: []
pacemaker_clones: []
pacemaker_locations: []
pacemaker_colocations: []
pacemaker_orders: []
pacemaker_node_attributes: {}
pacemaker_node_utilization: {}
pacemaker_alerts: []
pacemaker_acl_roles: []
pacemaker_acl_users: []
pacemaker_acl_groups: []
pacemaker_tags: []
pacemaker_operation_timeout: 120
pacemaker_maintenance: false
# CIB variables: end

# Changes
pacemaker_reset_members: []
pacemaker_removed_members: []
pacemaker_adopted: false
pacemaker_replace_config: false
pacemaker_settle_timeout: 180

# The ports that the role node opens
pacemaker_firewall_openings: >-
  {{ __pacemaker_openings + (__pacemaker_sctp_openings if 'sctp' in pacemaker_links | map(attribute='transport', default='udp') | list else []) }}
