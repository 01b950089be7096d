---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Allow shard allocation
  steadfast.ha.elasticsearch_node:
    user: "{{ elasticsearch_user }}"
    password: "{{ elasticsearch_password }}"
    service_name: "{{ elasticsearch_service_name }}"
    service_user: "{{ elasticsearch_service_user }}"
    state: open
  when: inventory_hostname == __cluster_plan.details.first
