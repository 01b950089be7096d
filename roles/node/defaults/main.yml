---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_members: "{{ __cluster_member.node_members | default(ansible_play_hosts_all) }}"
node_name: "{{ inventory_hostname }}"
node_addresses: "{{ (ansible_facts | steadfast.ha.node_own_addresses(node_cluster_address))[:1] }}"
node_firewall_addresses: >-
  {{ ([node_addresses] | flatten | map('regex_replace', '/.*', '') | list + ansible_facts | steadfast.ha.node_own_addresses) | unique }}
node_aliases: []
node_manage_hostname: false
node_manage_hosts: null
node_manage_ssh_trust: false
node_manage_firewall: null
node_firewall_openings: []

# A network for the cluster alone, other networks, bonds
node_cluster_address: ""
node_cluster_interfaces: []
node_networks: []
node_bond_mode: active-backup
node_network_manager: auto
node_replace_network_config: false
node_rollback_seconds: 45

# Time
node_manage_time: false
node_time_servers: []
node_time_max_offset: 0.5

# Shared disks
node_iscsi_targets: []
node_iscsi_initiator: ""
node_shared_disks: []
node_manage_multipath: false

# Kernel and SELinux, beside what the systems need
node_sysctl: {}
node_promote_secondaries: false
node_watchdog_module: ""
node_watchdog_blocked_modules: []
node_selinux_booleans: {}
node_selinux_ports: {}
node_selinux_contexts: {}
node_ignored_systems: []

# What the cluster serves
node_packages: []
node_package_names: {}
node_services: {}

# Automatic updates
node_stagger_updates: false
node_update_hour: 1

# How it is changed
node_settle_timeout: 60
