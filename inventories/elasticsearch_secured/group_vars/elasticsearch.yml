---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

elasticsearch_version: 9.5.3
elasticsearch_cluster_name: orders
elasticsearch_address: "{{ ansible_host }}"
elasticsearch_security_enabled: true
# The role hides the keys in this directory from git. ca.key is enough to add a node to the cluster.
elasticsearch_ca_dir: "{{ inventory_dir }}/authority"
# Clients trust another CA. Its certificates are on each node already; the server reads them only below elasticsearch_config_dir.
elasticsearch_http_tls:
  cert_file: /etc/elasticsearch/brought/{{ inventory_hostname }}.crt
  key_file: /etc/elasticsearch/brought/{{ inventory_hostname }}.key
  ca_file: /etc/elasticsearch/brought/authorities.crt
elasticsearch_password: "{{ vault_elastic }}"
elasticsearch_keystore:
  bootstrap.password: "{{ elasticsearch_password }}"

elasticsearch_security_roles:
  order_writer:
    cluster: [monitor]
    indices: [{names: ["orders-*"], privileges: [create_index, write]}]
elasticsearch_users:
  shop: {password: "{{ vault_shop }}", roles: [order_writer]}
  kibana_system: {password: "{{ vault_kibana }}"}
node_addresses: ["{{ ansible_host }}"]
node_manage_firewall: true
