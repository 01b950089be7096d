---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_manage_firewall: true
node_manage_hosts: true

elasticsearch_version: 9.5.3
elasticsearch_cluster_name: imooc-es-cluster
elasticsearch_address: "{{ ansible_host }}"
elasticsearch_client_sources: [192.168.1.0/24]
