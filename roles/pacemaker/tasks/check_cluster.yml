---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of pacemaker
  steadfast.ha.cluster_params:
    system: pacemaker
    # The name of the group may be known only to the play that built the cluster.
    members: "{{ ansible_play_hosts_all }}"
  register: __pacemaker_params

- name: Verify the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: verify
  vars:
    cluster_system: pacemaker
    # Unlike a run, verify fails for what would spoil a takeover, and for a maintenance that is not declared.
    cluster_expected:
      tolerates: "{{ __pacemaker_params.params.tolerates | default([]) }}"
      expected_resources: "{{ __pacemaker_params.params.expected_resources | default({}) }}"
      simulates_failover: true
