---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Configure and start the cluster services
  ansible.builtin.import_tasks: services.yml
  when: inventory_hostname in __pacemaker_hosts.start

- name: Wait until all nodes have joined the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: wait_healthy
  vars:
    cluster_turn:
      expected: "{{ __pacemaker_plan.details.joined }}"
  when: not __pacemaker_values.by_host[inventory_hostname].stays_stopped
