---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For the parts of the long list that have security. test_long_list.py searches reports and records for "hidden-".
scenario_password: hidden-elastic-1
scenario_shop_password: hidden-shop-2
scenario_kibana_password: hidden-kibana-3
scenario_store_password: hidden-store-4
# The word "elastic" is part of every path. Before 2.22, Ansible masks a password in the results of modules, which must not confuse the role.
# Since then it masks it in the output, where lab/steadfast_output.py allows no mask.
scenario_weak_password: "{{ 'elastic' if ansible_version.full is version('2.22', '<') else scenario_password }}"
scenario_roles:
  order_writer:
    cluster: [monitor]
    indices: [{names: ["orders-*"], privileges: [create_index, write, read]}]
scenario_users:
  shop: {password: "{{ scenario_shop_password }}", roles: [order_writer], email: shop@example.test}
  kibana_system: {password: "{{ scenario_kibana_password }}"}
# What the probes need for a cluster with TLS. client_login.yml writes the two files. Security takes
# its time on nodes that share two cores. So the probes ask less often, and wait longer.
scenario_probe_login:
  tls: true
  ca_file: /root/ca.crt
  username: elastic
  password_file: /root/elastic.password
  interval_ms: 1000
  timeout_ms: 30000
