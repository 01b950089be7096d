---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A drain writes 1. By the 2, the next move recognises the files of an interrupted one.
- name: Drain the other backups, so that they do not take over
  steadfast.ha.node_files: &drain
    files:
      - {path: ["{{ __cluster_host.state.maintenance_file }}"], content: "2\n"}
  when: inventory_hostname in __cluster_plan.details.drained and __cluster_host.state.held_here | length == 0

- name: Drain the masters
  steadfast.ha.node_files: *drain
  when: inventory_hostname in __cluster_plan.details.drained and __cluster_host.state.held_here | length > 0

# If the target fails now, the others have to come back. The health check reports it.
- name: Wait until the target is master
  steadfast.ha.cluster_wait:
    seconds: 10
    expected: "{{ __cluster_plan.expected[inventory_hostname] }}"
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
  when: inventory_hostname == __cluster_plan.details.node

- name: Undrain the other nodes
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_host.state.maintenance_file }}"], state: absent}
  when: inventory_hostname in __cluster_plan.details.undrained
