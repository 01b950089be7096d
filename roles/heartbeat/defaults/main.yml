---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Members
heartbeat_group: heartbeat
heartbeat_members: "{{ groups[heartbeat_group] | default([]) }}"
heartbeat_absent_members: []
heartbeat_node_name: "{{ inventory_hostname }}"

# Links between the nodes
heartbeat_links:
  - type: ucast
heartbeat_link_addresses: {}
heartbeat_cluster_network_enabled: true
heartbeat_udpport: 694
heartbeat_network_answers_arp: false

# Addresses and services
heartbeat_vip_groups: []
heartbeat_service_units: []
heartbeat_auto_failback: true

# Monitoring of services
heartbeat_monitor_interval: "2"
heartbeat_service_recovery_enabled: true
heartbeat_service_restarts: 2
heartbeat_on_stop_failure: keep

# Timers
heartbeat_keepalive: 200ms
heartbeat_deadtime: "2"
heartbeat_warntime: ""
heartbeat_initdead: "30"
heartbeat_deadping: ""

# Ping nodes
heartbeat_pings: []
heartbeat_ping_groups: []
heartbeat_ipfail_enabled: false

# Fencing and watchdog
heartbeat_fence_devices: []
heartbeat_watchdog: ""

# The rest of ha.cf
heartbeat_respawns: []
heartbeat_logfile: ""
heartbeat_debugfile: ""
heartbeat_logfacility: ""
heartbeat_debug: ""
heartbeat_log_badpack: ""
heartbeat_realtime: ""
heartbeat_rtprio: ""
heartbeat_dialect: ""
heartbeat_msgfmt: ""
heartbeat_compression: ""
heartbeat_compression_threshold: ""
heartbeat_traditional_compression: ""
heartbeat_max_rexmit_delay: ""
heartbeat_hopfudge: ""
heartbeat_hbgenmethod: ""
heartbeat_uuidfrom: ""
heartbeat_env: {}
heartbeat_directives: {}
heartbeat_ha_cf_extra: ""

# Keys
heartbeat_key: ""
heartbeat_key_id: 1
heartbeat_key_method: sha256
heartbeat_extra_keys: []

# Templates. Name your own to replace a file.
heartbeat_config_template: ha.cf.j2
heartbeat_haresources_template: haresources.j2
heartbeat_authkeys_template: authkeys.j2
heartbeat_unit_template: heartbeat.service.j2
heartbeat_metrics_unit_template: heartbeat-metrics.service.j2

# Files that this role did not write
heartbeat_keep_config: false
heartbeat_replace_config: false
heartbeat_migration: ""

# Installation
heartbeat_config_dir: /etc/ha.d
heartbeat_unit_dir: /etc/systemd/system
heartbeat_service_name: heartbeat
heartbeat_zipapp_path: /usr/local/lib/steadfast/heartbeat.pyz
heartbeat_hbctl_path: "{{ '/usr/sbin' if ansible_facts.os_family | default('') == 'RedHat' else '/usr/local/sbin' }}/hbctl"
heartbeat_classic_tools: auto
heartbeat_python: /usr/bin/python3
heartbeat_user: hacluster
heartbeat_client_group: haclient
heartbeat_enabled: true
heartbeat_unit_extra: ""

# Notifications and metrics
heartbeat_notify_hooks: []
heartbeat_notify_files: []
heartbeat_metrics_textfile_directory: ""
heartbeat_metrics_interval: 15

# Changes of a running cluster
heartbeat_settle_timeout: 120

# The ports that the role node opens
heartbeat_firewall_openings:
  - name: heartbeat
    protocol: udp
    port: "{{ heartbeat_udpport }}"
    from: "{{ heartbeat_members }}"
