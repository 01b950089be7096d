---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__elasticsearch_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('elasticsearch') }}"

# What the system needs of its machine. See PlayInput in plugins/module_utils/node/params.py.
__elasticsearch_names: ["{{ elasticsearch_address }}", "{{ elasticsearch_transport_address }}"]
__elasticsearch_needs:
  units: ["{{ elasticsearch_service_name }}"]
  sysctl: "{{ elasticsearch_sysctl }}"
  selinux_rules: "{{ __elasticsearch_distribution.selinux_rules }}"
  targets: ["{{ elasticsearch_transport_address }}"]
  # Java looks it up at its start.
  own_name: "{{ ansible_facts.nodename | default('') }}"
  firewall:
    member_ports:
      openings: [elasticsearch transport]
      files: "{{ elasticsearch_config_dir }}/jvm.options.d/steadfast.options"
      guarded: {elasticsearch transport: [elasticsearch transport, elasticsearch http]}
      users: ["{{ elasticsearch_service_user }}"]
      has_loopback: false
    optional_openings: [elasticsearch http]
    client_ports: ["{{ elasticsearch_http_port }}"]
    client_sources: "{{ elasticsearch_client_sources }}"

__elasticsearch_config: "{{ __cluster_files.config }}"
# A task that also serves a verb without rendered files takes this from its step.
__elasticsearch_login:
  user: "{{ __elasticsearch_config.user }}"
  password: "{{ __elasticsearch_config.password }}"
  service_name: "{{ __elasticsearch_config.service_name }}"
  service_user: "{{ __elasticsearch_config.service_user }}"
