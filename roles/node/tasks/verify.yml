---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.cluster_membership:
    system: node
  register: __node_membership

- name: Verify the nodes
  ansible.builtin.include_tasks:
    file: "{{ role_path | dirname }}/{{ __node_membership.file }}"
    apply: {tags: [always]}
  vars:
    cluster_entry: verify
  when: __node_membership is not skipped
