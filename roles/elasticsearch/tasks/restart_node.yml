---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the cluster can do without the node
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/drain.yml"
  when: "'limit_allocation' in __cluster_steps"

- name: Restart the node
  ansible.builtin.systemd_service:
    name: "{{ __cluster_steps.restart.unit }}"
    state: restarted
  # The next task has the reason.
  failed_when: false
  when: "'restart' in __cluster_steps"

- name: Wait until the node has joined the cluster
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.limit_allocation.login }}"
  steadfast.ha.elasticsearch_info:
    expect: joined
    wait: "{{ elasticsearch_settle_timeout }}"
  register: __elasticsearch_restarted

- name: Stop if the node has not come back
  when:
    - "'limit_allocation' in __cluster_steps"
    - __elasticsearch_restarted.problems | length > 0
  block:
    - name: Let the other nodes replace its shards
      module_defaults:
        group/steadfast.ha.elasticsearch: "{{ __cluster_steps.limit_allocation.via.login }}"
      steadfast.ha.elasticsearch_node:
        state: open
      delegate_to: "{{ __cluster_steps.limit_allocation.via.host }}"
      failed_when: false

    - name: Fail with the reason why the node did not start
      ansible.builtin.fail:
        msg: "{{ __elasticsearch_restarted.problems | join('; ') }}"

- name: Wait until the shards have their copies again
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/wait_recovered.yml"
  when: "'limit_allocation' in __cluster_steps"
