---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For main.yml of a system, after its first task.
# All files of this directory run as a part of the system's role. They see its defaults, and a name without a path is a file of that role.
- name: Stop if the first task was left out
  steadfast.ha.cluster_stop:
    msg: The checks of the role cannot be skipped. {{ __cluster_advice }}
  vars:
    __cluster_advice: "{{ 'Remove always from --skip-tags.' if 'always' in ansible_skip_tags else 'Start at the task: Find the cluster of the host' }}"
  when: __cluster_member is undefined
  tags: [install, config, verify]

- name: Plan, apply and verify, for all clusters of the play
  ansible.builtin.include_tasks:
    file: ../../cluster/tasks/all_clusters.yml
    # A change must not go on after a refusal, or after a node has failed.
    apply: {tags: [always], ignore_errors: false, ignore_unreachable: false}
  vars:
    cluster_entry: main
  when: __cluster_member | default(undef('a task is missing. Start at the task Find the cluster of the host')) is not skipped
  tags: [always]
