---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Configure and start the cluster services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/services.yml"
  when: inventory_hostname in __pacemaker_hosts.start

- name: Wait until all nodes have joined the cluster
  steadfast.ha.cluster_wait:
    expected: "{{ __cluster_plan.details.joined }}"
  register: __pacemaker_joined
  failed_when: __pacemaker_joined.msg is defined
  when: not __cluster_values.by_host[inventory_hostname].stays_stopped
