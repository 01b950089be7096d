---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Debian's node_exporter on each node, and its Prometheus on the client.
- name: Install node_exporter
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    - name: Install its package
      ansible.builtin.apt:
        name: prometheus-node-exporter
        install_recommends: false

- name: Install Prometheus
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Install its package
      ansible.builtin.apt:
        name: prometheus
        install_recommends: false
