---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Make a new key and certificate for the node
  steadfast.ha.on_controller:
    module: steadfast.ha.elasticsearch_certificate
    arguments:
      directory: "{{ __cluster_steps.rotate_certificates.directory }}"
      cluster: "{{ __cluster_steps.rotate_certificates.cluster }}"
      name: "{{ inventory_hostname }}"
      names: "{{ __cluster_steps.rotate_certificates.names }}"
      days: "{{ __cluster_steps.rotate_certificates.days }}"
      stage: "{{ __elasticsearch_stage }}"
  # The first one changes the CA.
  throttle: 1

- name: Write the certificates, and wait until the node uses them
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: certificates
    texts: "{{ query('ansible.builtin.file', rstrip=false, *(__elasticsearch_config.certificates | map(attribute='file') | map('realpath'))) }}"
