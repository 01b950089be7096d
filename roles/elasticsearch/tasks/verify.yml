---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of {{ 'elasticsearch' | steadfast.ha.load_system }}
  steadfast.ha.cluster_params:
    system: elasticsearch
    # The name of the group may be known only to the play that built the cluster.
    members: "{{ ansible_play_hosts_all }}"
  register: __elasticsearch_params

- name: Verify the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: verify
  vars:
    cluster_system: elasticsearch

- name: Write a document through each node, and read it from every copy
  steadfast.ha.elasticsearch_node:
    state: tested
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __elasticsearch_login }}"
  when: inventory_hostname not in __elasticsearch_params.params.leaving and __cluster_state.running

- name: Show how long an election can take
  ansible.builtin.debug:
    msg: If the master loses its power, the cluster has no master for at most {{ __cluster_state.longest_election_ms }} ms.
  run_once: true
