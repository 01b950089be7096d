---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Ask the cluster, and wait until the node of the plan is {{ __cluster_plan.details.state }}
  steadfast.ha.elasticsearch_node:
    user: "{{ elasticsearch_user }}"
    password: "{{ elasticsearch_password }}"
    service_name: "{{ elasticsearch_service_name }}"
    service_user: "{{ elasticsearch_service_user }}"
    state: "{{ __cluster_plan.details.state }}"
    names: "{{ __cluster_plan.details.names }}"
    voters: "{{ __cluster_plan.details.voters }}"
    check_disks: "{{ __cluster_plan.details.check_disks }}"
    needs_copy: "{{ __cluster_plan.details.needs_copy }}"
    wait: "{{ elasticsearch_drain_timeout }}"
  when: inventory_hostname == __cluster_plan.details.first
