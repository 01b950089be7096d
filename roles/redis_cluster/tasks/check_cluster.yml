---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster is compared with the instances of the inventory. The first two tasks list them.
- name: Check the variables of redis_cluster, and read the node
  steadfast.ha.cluster_read:
    extra: {is_verifying: true}
    parts: [runtime]
    expected: {write_test: false}
  register: __cluster_host

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
  register: __cluster_values
  run_once: true

- name: Stop if the variables have errors
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __redis_cluster_values.errors | join('\n') }}"
  when: __redis_cluster_values.errors | length > 0

- name: Verify the cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verify.yml"
  # The test write is part of the verdict, and its key is deleted at once.
  check_mode: false
  vars:
    __redis_cluster_own_values: "{{ __redis_cluster_values.by_host[inventory_hostname] }}"
    # While a node is drained, another one may have to hold most masters. That is a warning then.
    cluster_expected: "{{ __redis_cluster_own_values.connection | combine({'check_majority': not __redis_cluster_own_values.has_drained}) }}"
    cluster_wait: "{{ redis_cluster_settle_timeout }}"
