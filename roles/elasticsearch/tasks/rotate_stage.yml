---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Make a new key and certificate for the node
  steadfast.ha.on_controller:
    module: steadfast.ha.elasticsearch_certificate
    arguments:
      directory: "{{ elasticsearch_ca_dir }}"
      cluster: "{{ elasticsearch_cluster_name }}"
      name: "{{ inventory_hostname }}"
      names: "{{ __cluster_values.by_host[inventory_hostname].names }}"
      days: "{{ elasticsearch_certificate_days }}"
      stage: "{{ __elasticsearch_stage }}"
  # The first one changes the CA.
  throttle: 1

- name: Write the certificates, and wait until the node uses them
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: certificates
    texts: "{{ query('ansible.builtin.file', rstrip=false, *(__elasticsearch_config.certificates | map(attribute='file') | map('realpath'))) }}"
