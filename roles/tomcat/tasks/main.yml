---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.tomcat_member:
  register: __cluster_member
  tags: [always]

- name: Plan all clusters of the play, and run cluster.yml for each that needs a change
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/main.yml"
  vars:
    cluster_file: cluster.yml
