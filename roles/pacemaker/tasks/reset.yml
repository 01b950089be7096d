---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop Pacemaker and corosync on nodes that have to rejoin the cluster
  steadfast.ha.pacemaker_step:
    step: "{{ 'reset' if __cluster_values.by_host[inventory_hostname].reset_reason else 'stop' }}"
    layout: "{{ __pacemaker_layout }}"
  when: inventory_hostname in __pacemaker_hosts.reset
