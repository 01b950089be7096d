---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# For each system, variables that are added to its first example, so that each list of the argument specs has an entry.
# The test of texts changes the first entry that has a key. So a name that nothing refers to comes first.
heartbeat:
  heartbeat_vip_groups:
    - node: web1
      addresses: [{ip: 192.0.2.10, prefix: 24, device: eth0, broadcast: 192.0.2.255}]
      services: [nginx]
      health_checks: &checks [{url: "http://127.0.0.1/a"}, {tcp: "80"}, {command: /bin/check a, user: nobody}]
    - node: web2
      addresses: [{ip: 192.0.2.20}]
      cloud_address: &cloud {assign_command: /bin/assign a, status_command: /bin/status a}
  heartbeat_ping_groups: [{name: routers, members: [192.0.2.2]}]
  heartbeat_respawns: [{user: nobody, command: /bin/watch a}]
  heartbeat_fence_devices: [{type: external/ipmi, node: web1, parameters: web1 a}]
  heartbeat_logfile: /var/log/ha/log
  heartbeat_debugfile: /var/log/ha/debug
  heartbeat_watchdog: /dev/watchdog
  heartbeat_env: {NAME: a}
  heartbeat_key: a-long-secret-from-the-vault
  heartbeat_extra_keys: [{id: 2, secret: another-long-secret-of-ours}]
  heartbeat_notify_hooks: [{name: mail, content: "#!/bin/sh"}]
  heartbeat_notify_files: [{name: token, content: a}]
  heartbeat_metrics_textfile_directory: /var/lib/metrics
keepalived:
  keepalived_instances:
    - name: web
      virtual_router_id: 51
      addresses: [{ip: 192.0.2.10, prefix: 24}]
      excluded_addresses: [{ip: 192.0.2.30}]
      auth: {password: ""}
      health_checks: *checks
      notify: {master: /bin/notify a}
      options: {lvs_sync_daemon_interface: a}
    - {name: cloud, virtual_router_id: 52, addresses: [192.0.2.20], cloud_address: *cloud, arp_check: false}
  keepalived_sync_groups: [{name: both, instances: [cloud], notify: {backup: /bin/notify a}}]
  keepalived_scripts: [{name: own, command: /bin/check a}, {name: unit, service: nginx, check: [/bin/check, a]}]
  keepalived_track_files: [{name: file, file: /run/file}]
  keepalived_track_processes: [{name: process, process: nginx}]
  keepalived_bfd_instances: [{name: bfd, neighbor_ip: 192.0.2.1}]
  keepalived_virtual_server_groups: [{name: group, members: [192.0.2.10 81]}]
  keepalived_virtual_servers:
    - ip: 192.0.2.10
      port: 80
      sorry_server: {ip: 192.0.2.40, port: 80}
      real_servers: [{ip: 192.0.2.41, port: 80, checks: [{type: HTTP_GET, options: {url: {path: /a}}}]}]
  keepalived_mail: {to: [root@example.org]}
  keepalived_notify_fifo: {path: /run/fifo, script: /bin/read a}
  keepalived_global_options: {process_name: a}
pacemaker:
  pacemaker_links: [{number: 0}]
  pacemaker_corosync_logging: {logfile: /var/log/corosync.log}
  pacemaker_qdevice: {host: qnetd.example.org, algorithm: lms, heuristics: {ping: /bin/check a}}
  pacemaker_qnetd_ca: a
  pacemaker_sbd_enabled: true
  pacemaker_sbd_devices: [/dev/disk/by-id/a]
  pacemaker_sbd_options: {SBD_OPTS: -v}
  pacemaker_environment: {PCMK_logfile: /var/log/a}
  pacemaker_fence_devices:
    - name: board
      agent: fence_ipmilan
      nodes: [web1, web2, web3]
      parameters: {username: a}
      operations: [{action: monitor, interval: 60s}]
  pacemaker_secrets: {board: {password: a}}
  pacemaker_fence_levels: [{level: 1, attribute: {name: rack, value: a}, devices: [board]}]
  pacemaker_resources:
    - {name: alone, agent: "ocf:heartbeat:Dummy", parameters: {state: a}, operations: [{action: monitor, interval: 9s}]}
    - {name: vip, vip: {address: 192.0.2.20}}
    - {name: unit, service: {unit: cron}}
    - {name: disk, filesystem: {device: /dev/a, directory: /srv/a, type: xfs}}
    - {name: copy, agent: "ocf:heartbeat:Dummy"}
  pacemaker_web_servers:
    - {name: web, address: 192.0.2.10/24, unit: nginx, health_checks: *checks, cloud_address: *cloud}
  pacemaker_groups: [{name: group, members: [vip, unit], health_checks: *checks, cloud_address: *cloud}]
  pacemaker_clones: [{name: copies, resource: copy}]
  pacemaker_locations: [{resource: disk, rule: {score: "1", expressions: [{attribute: rack, operation: eq, value: a}]}}]
  pacemaker_colocations: [{sets: [{resources: [disk, copies]}]}]
  pacemaker_orders: [{sets: [{resources: [disk, copies]}]}]
  pacemaker_alerts: [{name: mail, path: /bin/alert, recipients: [{value: root}]}]
  pacemaker_acl_roles: [{name: spare, permissions: [{kind: read, xpath: /cib}]}, {name: reader}]
  pacemaker_acl_users: [{name: alice, roles: [reader]}]
  pacemaker_acl_groups: [{name: staff, roles: [reader]}]
  pacemaker_tags: [{name: tag, members: [disk]}]
  pacemaker_node_attributes: {web1: {rack: a}}
redis_cluster:
  redis_cluster_instances: [{port: 7000, config: {syslog-ident: a}}, {port: 7001}]
  redis_cluster_password: a-long-secret-from-the-vault
  redis_cluster_users: [{name: shop, passwords: [another-long-secret-of-ours], rules: +@all ~a}]
  redis_cluster_config: {tls-key-file-pass: a}
  redis_cluster_tls_enabled: true
  redis_cluster_tls_cert_file: /etc/tls/cert
  redis_cluster_tls_key_file: /etc/tls/key
  redis_cluster_tls_ca_file: /etc/tls/ca
  redis_cluster_source: {url: "https://example.org/a", checksum: "sha256:00", version: 8.0.3}
elasticsearch:
  elasticsearch_install: archive
  elasticsearch_source: {url: "https://example.org/a", checksum: "sha512:00"}
  elasticsearch_java_home: /opt/java
  elasticsearch_data_dir: [/srv/data]
  elasticsearch_jvm_options: [-Da=a]
  elasticsearch_config: {node.attr.rack: a}
  elasticsearch_keystore: {s3.client.default.secret_key: a}
  elasticsearch_repository_paths: [/srv/snapshots]
  elasticsearch_password: a-long-secret-from-the-vault
  elasticsearch_transport_tls: {keystore_file: /etc/elasticsearch/a.p12, truststore_file: /etc/elasticsearch/b.p12}
  elasticsearch_http_tls:
    cert_file: /etc/elasticsearch/cert
    key_file: /etc/elasticsearch/key
    ca_file: /etc/elasticsearch/ca
tomcat:
  tomcat_instances: [{name: first, java_options: -Da=a, environment: {OWN: a}}, {name: second}]
  tomcat_java_options: -Da=a
  tomcat_environment: {NAME: a}
  tomcat_home: /opt/tomcat
  tomcat_http_options: {server: a}
  tomcat_ajp_options: {proxyName: a}
  tomcat_executor: {namePrefix: a}
  tomcat_engine_valves: [{class: org.example.Valve}]
  tomcat_valves: [{class: org.example.Valve}]
  tomcat_realm: {class: org.example.Realm, options: {connectionPassword: a}}
  tomcat_interceptors: [{class: org.example.Interceptor}]
  tomcat_farm: {watchDir: /srv/watch}
  tomcat_writable_dirs: [/srv/uploads]
  tomcat_applications:
    - name: shop
      url: https://example.org/a
      checksum: sha256:0000000000000000000000000000000000000000000000000000000000000000
      resources: [{name: jdbc/shop, type: javax.sql.DataSource, password: a}]
  mod_jk_worker_options: {domain: a}
  mod_jk_balancer_options: {session_cookie: a}
  mod_jk_workers: [{name: other, host: a}]
  mod_jk_uri_map: [/map/a]
  mod_jk_status: {path: /status}
  mod_jk_log_file: /var/log/a
  mod_jk_verify_pages: [{path: /shop/}]
  mod_jk_sites:
    - name: shop
      server_name: shop.example.org
      document_root: /srv/www
      mounts: [/shop/a]
      unmounts: [/shop/b]
      tls: {certificate_file: /etc/tls/cert, key_file: /etc/tls/key}
