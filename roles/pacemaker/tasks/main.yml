---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This file and plan.yml are alike in the roles of all systems. See docs/systems/cluster.md.
- name: Find the cluster of the host
  steadfast.ha.cluster_membership:
    system: pacemaker
  register: __pacemaker_membership
  tags: [always]

- name: Stop if the first task was left out
  steadfast.ha.cluster_stop:
    msg: The checks of the role cannot be skipped. {{ __pacemaker_advice }}
  vars:
    __pacemaker_advice: "{{ 'Remove always from --skip-tags.' if 'always' in ansible_skip_tags else 'Start at the task: Find the cluster of the host' }}"
  when: __pacemaker_membership is undefined
  tags: [install, config, verify]

- name: Plan, apply and verify, for one cluster after the other
  ansible.builtin.include_tasks:
    file: "{{ role_path | dirname }}/{{ __pacemaker_membership.file }}"
    # A change must not go on after a refusal, or after a node has failed.
    apply: {tags: [always], ignore_errors: false, ignore_unreachable: false}
  vars:
    cluster_entry: main
  when: __pacemaker_membership | default(undef('a task is missing. Start at the task Find the cluster of the host')) is not skipped
  tags: [always]
