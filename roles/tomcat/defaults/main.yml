---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

tomcat_group: tomcat
tomcat_members: "{{ groups[tomcat_group] | default([]) }}"
tomcat_absent_members: []
tomcat_version: "{{ __tomcat_distribution.version }}"
tomcat_packages: >-
  {{ __tomcat_distribution.archive_packages if tomcat_archive else __tomcat_distribution.packages | map('replace', 'VERSION', tomcat_version) | list }}
tomcat_archive: {}
tomcat_instances:
  - name: main
tomcat_ports: {}
tomcat_port_step: 100
tomcat_address: ""
tomcat_cluster_address: ""
tomcat_http_address: 127.0.0.1
tomcat_http_options: {}
tomcat_ajp_options: {}
tomcat_ajp_secret: ""
tomcat_executor: {}
tomcat_engine_valves: []
tomcat_valves: []
tomcat_realm: {}
tomcat_cluster_enabled: true
tomcat_send_options: 6
tomcat_manager: delta
tomcat_manager_options: {}
tomcat_membership: static
tomcat_membership_options: {}
tomcat_receiver_options: {}
tomcat_sender_options: {}
tomcat_encryption_enabled: null
tomcat_interceptors: []
tomcat_replication_filter: ""
tomcat_farm: {}
tomcat_applications: []
tomcat_application_files: {}
tomcat_writable_dirs: []
tomcat_java_options: "-Xms128m -Xmx512m"
tomcat_environment: {}
tomcat_user: tomcat
tomcat_base_dir: /var/lib/steadfast-tomcat/instances
tomcat_application_dir: /var/lib/steadfast-tomcat/applications
tomcat_config_dir: /etc/steadfast-tomcat
tomcat_install_dir: /opt/steadfast-tomcat
tomcat_home: ""
tomcat_skeleton_dir: ""
tomcat_record_file: /var/lib/steadfast-tomcat/expected.json
tomcat_service_name: steadfast-tomcat
tomcat_former_units: []
tomcat_unit_dir: /etc/systemd/system
tomcat_unit_extra: ""
tomcat_config_template: server.xml.j2
tomcat_context_template: context.xml.j2
tomcat_environment_template: environment.j2
tomcat_logging_template: logging.properties.j2
tomcat_unit_template: steadfast-tomcat@.service.j2
tomcat_connection_host: "{{ ansible_host | default(inventory_hostname) }}"
tomcat_balancer_group: ""
tomcat_balancers: "{{ groups[tomcat_balancer_group] | default([]) if tomcat_balancer_group else mod_jk_members }}"
tomcat_status_url: ""
tomcat_drain_seconds: 30
tomcat_quiet_seconds: 0
tomcat_settle_timeout: 120
tomcat_firewall_check_enabled: "{{ node_manage_firewall | default(false, true) }}"
tomcat_firewall_openings: >-
  {{ __tomcat_openings + (__tomcat_multicast_openings if tomcat_membership == 'multicast' and tomcat_cluster_enabled | bool else []) }}
