---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.keepalived_member:
  register: __cluster_member

- name: Run check_cluster.yml for each cluster of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/enter.yml"
  vars:
    cluster_entry: verify
