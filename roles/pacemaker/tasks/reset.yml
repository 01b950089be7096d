---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop nodes that are outside the cluster
  steadfast.ha.pacemaker_corosync:
    state: "{{ 'reset' if __pacemaker_values.by_host[inventory_hostname].reset_reason else 'stopped' }}"
    layout: "{{ __pacemaker_layout }}"
  when: inventory_hostname in __pacemaker_hosts.reset
