---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.node_step:
    step: member
  register: __cluster_member
  tags: [always]

- name: Stop if the first task was left out
  steadfast.ha.cluster_stop:
    msg: The checks of the role cannot be skipped. {{ __node_advice }}
  vars:
    __node_advice: "{{ 'Remove always from --skip-tags.' if 'always' in ansible_skip_tags else 'Start at the task: Find the cluster of the host' }}"
  when: __cluster_member is undefined
  tags: [install, config, verify]

- name: Plan, apply and verify the prerequisites
  ansible.builtin.include_tasks:
    file: run.yml
    # A change must not go on after a refusal, or after a node has failed.
    apply: {tags: [always], ignore_errors: false, ignore_unreachable: false}
  when: __cluster_member | default(undef('a task is missing. Start at the task Find the cluster of the host')) is not skipped
  tags: [always]
