---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the snapshot is {{ __cluster_plan.details.state }}
  steadfast.ha.elasticsearch_snapshot:
    state: "{{ __cluster_plan.details.state }}"
    repository: "{{ __cluster_plan.details.repository }}"
    name: "{{ __cluster_plan.details.name }}"
    indices: "{{ __cluster_plan.details.indices }}"
    check_disks: "{{ __cluster_plan.details.check_disks }}"
    wait: "{{ elasticsearch_snapshot_timeout }}"
  register: __elasticsearch_snapshot
  when: inventory_hostname == __cluster_plan.details.first

- name: Show the name of the snapshot
  ansible.builtin.debug:
    msg: "{{ __elasticsearch_snapshot.msg }}"
  when: inventory_hostname == __cluster_plan.details.first
