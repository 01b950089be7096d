---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.pacemaker_member:
  register: __cluster_member
  tags: [always]

- name: Read what the plan needs of qnetd
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_qnetd.yml"
  when: __cluster_member.membership.partners | default([]) | length > 0
  tags: [always]

- name: Plan all clusters of the play, and run cluster.yml for each that needs a change
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/main.yml"
  vars:
    cluster_file: cluster.yml
