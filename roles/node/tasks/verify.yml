---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.node_step:
    step: member
  register: __cluster_member

- name: Verify the nodes
  ansible.builtin.include_tasks:
    file: check_nodes.yml
    apply: {tags: [always]}
  when: __cluster_member is not skipped
