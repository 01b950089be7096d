---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

mod_jk_group: mod_jk
mod_jk_members: "{{ groups[mod_jk_group] | default([]) }}"
mod_jk_absent_members: []
mod_jk_tomcat_group: ""
mod_jk_tomcats: "{{ groups[mod_jk_tomcat_group] | default([]) if mod_jk_tomcat_group else tomcat_members | default([]) }}"
mod_jk_addresses: []
mod_jk_secret: ""
mod_jk_secret_file: /etc/steadfast-tomcat/ajp-secret
mod_jk_balancer: loadbalancer
mod_jk_balancer_options: {}
mod_jk_worker_options: {}
mod_jk_worker_overrides: {}
mod_jk_workers: []
mod_jk_properties: ""
mod_jk_sites:
  - name: default
    mounts:
      - /*
mod_jk_uri_map: []
mod_jk_disabled_sites: "{{ __mod_jk_distribution.disabled_sites }}"
mod_jk_modules: []
mod_jk_log_level: info
mod_jk_log_file: ""
mod_jk_request_log_format: ""
mod_jk_options: []
mod_jk_status_worker: jk-status
mod_jk_status: {}
mod_jk_max_request_workers: 0
mod_jk_maintain_seconds: 10
mod_jk_sysctl:
  net.ipv4.tcp_tw_reuse: 1
  net.ipv4.tcp_keepalive_time: 60
  net.ipv4.tcp_keepalive_intvl: 10
mod_jk_packages: []
mod_jk_source: {}
mod_jk_manage_selinux: true
mod_jk_settle_timeout: 30
mod_jk_context_paths: []
mod_jk_verify_pages: []
mod_jk_layout: {}
mod_jk_build_dir: /usr/local/src/steadfast-mod-jk
mod_jk_config_template: jk.conf.j2
mod_jk_workers_template: workers.properties.j2
mod_jk_site_template: site.conf.j2
mod_jk_uri_map_template: uriworkermap.properties.j2
mod_jk_load_template: jk.load.j2
