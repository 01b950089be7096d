---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__mod_jk_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('mod_jk') }}"

__mod_jk_needs: >-
  {{ __mod_jk_own_needs | combine(__mod_jk_selinux if mod_jk_manage_selinux | bool else {}) if inventory_hostname in mod_jk_members else {} }}
__mod_jk_own_needs:
  units: ["{{ mod_jk_layout.service_name | default(__mod_jk_distribution.layout.service_name) }}"]
  sysctl: "{{ mod_jk_sysctl }}"
  firewall:
    client_ports: "{{ __mod_jk_site_ports }}"
__mod_jk_site_ports: >-
  {{ mod_jk_sites | rejectattr('tls', 'defined') | map(attribute='port', default=80) | list
     + mod_jk_sites | selectattr('tls', 'defined') | map(attribute='port', default=443) | list }}
__mod_jk_selinux:
  selinux_booleans: {httpd_can_network_connect: true}
  selinux_rules: "{{ __mod_jk_distribution.selinux_rules }}"
  selinux_ports:
    http_port_t: >-
      {{ ([mod_jk_status.port | default(8019)] + __mod_jk_site_ports + mod_jk_sites | map(attribute='tls.redirect_from_port', default=80) | list)
         | select | reject('in', [80, 443]) | unique | list }}
