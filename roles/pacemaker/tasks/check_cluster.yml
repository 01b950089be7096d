---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of pacemaker
  steadfast.ha.cluster_read:
    parts: []
  register: __cluster_host

- name: Verify the cluster and its nodes
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verify.yml"
  vars:
    # Unlike a run, verify fails for what would spoil a takeover, and for a maintenance that is not declared.
    cluster_expected:
      tolerates: "{{ __cluster_host.params.tolerates | default([]) }}"
      expected_resources: "{{ __cluster_host.params.expected_resources | default({}) }}"
      declared: "{{ __cluster_host.params.declared | default({}) }}"
      simulates_failover: true
