---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of redis_cluster
  steadfast.ha.cluster_params:
    system: redis_cluster
    # The name of the group may be known only to the play that built the cluster.
    members: "{{ ansible_play_hosts_all }}"
    extra: {is_verifying: true}
  register: __redis_cluster_params

# The cluster is compared with the instances of the inventory. The next two tasks list them.
- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: redis_cluster
    parts: [runtime]
    expected: {write_test: false}
  register: __redis_cluster_state

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
    system: redis_cluster
  register: __redis_cluster_values
  run_once: true

- name: Stop if the variables have errors
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ __redis_cluster_values.errors | join('\n') }}"
  when: __redis_cluster_values.errors | length > 0

- name: Verify the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: verify
    # The test write is part of the verdict, and its key is deleted at once.
    apply: {check_mode: false}
  vars:
    cluster_system: redis_cluster
    __redis_cluster_own_values: "{{ __redis_cluster_values.by_host[inventory_hostname] }}"
    # While a node is drained, another one may have to hold most masters. That is a warning then.
    cluster_expected: "{{ __redis_cluster_own_values.connection | combine({'check_majority': not __redis_cluster_own_values.has_drained}) }}"
    cluster_wait: "{{ redis_cluster_settle_timeout }}"
