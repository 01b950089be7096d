---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_group: keepalived
keepalived_members: "{{ groups[keepalived_group] | default([]) }}"
keepalived_absent_members: []
keepalived_instances: []
keepalived_addresses: {}
keepalived_priority_start: 100
keepalived_priority_step: 10
keepalived_sync_groups: []
keepalived_scripts: []
keepalived_track_files: []
keepalived_track_processes: []
keepalived_bfd_instances: []
keepalived_virtual_server_groups: []
keepalived_virtual_servers: []
keepalived_mail: {}
keepalived_notify_fifo: {}
keepalived_router_id: "{{ inventory_hostname }}"
keepalived_global_options: {}
keepalived_global_extra: ""
keepalived_extra: ""
keepalived_host_extra: ""
keepalived_script_user: keepalived_script
keepalived_script_security_enabled: true
keepalived_script_dir: /usr/libexec/keepalived
keepalived_maintenance_file: /etc/keepalived/maintenance
keepalived_config_dir: /etc/keepalived
keepalived_packages:
  - keepalived
keepalived_version: ""
keepalived_enabled: true
keepalived_sandbox_enabled: true
keepalived_unit_extra: ""
keepalived_sysctl:
  net.ipv4.ip_nonlocal_bind: 1
  net.ipv6.ip_nonlocal_bind: 1
keepalived_config_template: keepalived.conf.j2
keepalived_unit_template: steadfast.conf.j2
keepalived_sysctl_template: sysctl.conf.j2
keepalived_service_name: keepalived
keepalived_binary: /usr/sbin/keepalived
keepalived_runtime_dir: /run/steadfast-keepalived
keepalived_unit_dir: /etc/systemd/system
keepalived_sysctl_path: /etc/sysctl.d/60-steadfast-keepalived.conf
keepalived_tmpfiles_path: /etc/tmpfiles.d/steadfast-keepalived.conf
keepalived_replace_config: false
keepalived_settle_timeout: 60
keepalived_listen_seconds: 3
keepalived_firewall_openings: >-
  {{ __keepalived_openings + (__keepalived_ah_openings if 'AH' in keepalived_instances | map(attribute='auth.type', default='') else []) }}
