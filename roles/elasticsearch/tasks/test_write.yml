# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write a document through each node, and read it from every copy
  steadfast.ha.elasticsearch_node:
    state: tested
    user: "{{ elasticsearch_user }}"
    password: "{{ elasticsearch_password }}"
    service_name: "{{ elasticsearch_service_name }}"
    service_user: "{{ elasticsearch_service_user }}"
  when: inventory_hostname not in __cluster_host.params.leaving and __cluster_state.running
  # The next task prints the reasons of all nodes once.
  register: __elasticsearch_write
  failed_when: false

- name: Collect the failed test writes
  ansible.builtin.set_fact:
    __elasticsearch_failed: >-
      {{ ansible_play_hosts | select('in', __cluster_host.params.members) | map('extract', hostvars, '__elasticsearch_write')
         | reject('skipped') | rejectattr('is_done', 'defined') | list }}

- name: Stop if the test write has failed on a node
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: >-
      Clients are not served: {{ __elasticsearch_failed | map(attribute='msg', default='a module has crashed') | unique | join('; ') }}.
      See GET _cluster/settings.
  when: __elasticsearch_failed | length > 0

- name: Show how long a master election can take
  ansible.builtin.debug:
    msg: >-
      If the master loses its power, the cluster has no master for at most
      {{ [__cluster_state.keepalive_ms + 5000, __cluster_state.longest_election_ms] | min / 1000 }} s.
      If it freezes, for at most {{ __cluster_state.longest_election_ms / 1000 }} s.
  when:
    - inventory_hostname == __cluster_stage.hosts | select('in', ansible_play_hosts) | first
    - __maintain_node is not defined
