---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables of elasticsearch
  steadfast.ha.cluster_read:
    parts: []
  register: __cluster_host

- name: Verify the cluster and its nodes
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verify.yml"

- name: Write a document through each node
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/test_write.yml"
